---
bugfixes:
  - gate - no longer reports an immutable field of a hook that Helm or Argo CD deletes before it creates the new one.
  - gate - treats ``$NAME`` as a placeholder, like ``${NAME}``, except in releases in which Flux replaces the variables.
  - gate - advises ``matchLabelKeys`` if a rollout leaves a hard spread constraint uneven, and not the constraint that the manifest has.
