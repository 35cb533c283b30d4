---
# Waits for the address of the application, and until the response to `request` is `note`.
- name: Wait for the address of the Service
  kubernetes.core.k8s_info:
    kind: Service
    namespace: notes
    name: notes
  register: service
  until: service.resources[0].status.loadBalancer.ingress is defined
  retries: 60
  delay: 2

- name: Verify the note from outside the cluster
  ansible.builtin.uri:
    url: http://{{ service.resources[0].status.loadBalancer.ingress[0].ip }}/cgi-bin/note
    method: "{{ request }}"
    body: "{{ note if request == 'POST' else omit }}"
    return_content: true
    use_proxy: false
    timeout: 5
  register: response
  until: response.status == 200 and response.content == note
  retries: 60
  delay: 2
