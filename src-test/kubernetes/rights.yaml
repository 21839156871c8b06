# What the user "dba" may do, in one namespace only. So this user cannot read the zones of the nodes.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: dba}
rules:
  - {apiGroups: [""], resources: [pods, services, events], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [pods/portforward], verbs: [get, create]}
  - {apiGroups: [""], resources: [pods/eviction], verbs: [create]}
  - {apiGroups: [""], resources: [secrets], verbs: [get]}
  - {apiGroups: [apps], resources: [statefulsets, replicasets, deployments], verbs: [get, list]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: dba}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: dba}
subjects:
  - {apiGroup: rbac.authorization.k8s.io, kind: User, name: dba}
