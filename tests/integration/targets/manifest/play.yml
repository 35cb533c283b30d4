---
- name: Check templates, a chart and a loop
  hosts: localhost
  gather_facts: false
  vars:
    app: demo
    password: "{{ ['correct', 'horse'] | join('-') }}"
  tasks:
    - name: Check a good template and one with a wrong indentation
      quorum.kube.manifest:
        template: [good.yml.j2, slip.yml.j2]
        state: gated
      register: templates
      failed_when: templates.passed

    - name: Check the same templates as texts
      quorum.kube.manifest:
        definition: "{{ query('ansible.builtin.template', 'good.yml.j2', 'slip.yml.j2') }}"
        state: gated
      register: texts
      failed_when: texts.passed

    - name: Check a chart with a password in its values
      quorum.kube.manifest:
        chart: chart
        values: {auth: {user: "{{ app }}", password: "{{ password }}"}}
        state: gated
      register: chart

    - name: Check three applications that each fill the node
      quorum.kube.manifest:
        cluster_objects:
          - {apiVersion: v1, kind: Node, metadata: {name: n1}, status: {allocatable: {cpu: 4, memory: 8Gi, pods: 110}}}
        definition:
          apiVersion: v1
          kind: Pod
          metadata: {name: "{{ item }}"}
          spec: {containers: [{name: c, image: "example.com/app:1", resources: {requests: {cpu: 3, memory: 1Gi}}}]}
        state: gated
      loop: [one, two, three]

    - name: Verify the results
      ansible.builtin.assert:
        that:
          - "templates.findings | map(attribute='source') == [{'file': 'templates/slip.yml.j2', 'line': 8, 'rendered': true}]"
          - templates.objects is not defined
          - texts.findings[0].message.startswith('definition[1]')
          - chart.releases | map(attribute='objects') == [1]
