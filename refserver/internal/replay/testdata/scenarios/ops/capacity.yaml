# Capacity query and update, and the limits as they act on publishing.
name: capacity
versions: [1, 2, 3]
successors: true
variables: {big: "0123456789012345678901234567890123456789012345678901234567890123456789012345678901234567890123456789"}
steps:
- {id: group-unknown, versions: [1, 2], http: "GET /nacos/v1/cs/capacity?group=g-${uid}"}
- {id: tenant-unknown, versions: [1, 2], http: "GET /nacos/v1/cs/capacity?tenant=t-${uid}"}
- {id: nothing, versions: [1, 2], http: "GET /nacos/v1/cs/capacity"}
- {id: both-blank, versions: [1, 2], http: "GET /nacos/v1/cs/capacity?group=&tenant=", pick: '[$status, .code, (.data // {} | keys)]'}
- {id: set-tenant, versions: [1, 2], http: "POST /nacos/v1/cs/capacity?tenant=t-${uid}&quota=1&maxSize=20"}
- {id: set-group, versions: [1, 2], http: "POST /nacos/v1/cs/capacity?group=g-${uid}&quota=5&maxSize=100"}
- {id: set-nothing, versions: [1, 2], http: "POST /nacos/v1/cs/capacity?tenant=t-${uid}"}
- {id: set-nobody, versions: [1, 2], http: "POST /nacos/v1/cs/capacity?quota=1"}
- {id: set-negative, versions: [1, 2], http: "POST /nacos/v1/cs/capacity?tenant=t-${uid}&quota=-5"}
- {id: set-odd, versions: [1, 2], http: "POST /nacos/v1/cs/capacity?tenant=t-${uid}&quota=abc"}
- {id: get-tenant, versions: [1, 2], http: "GET /nacos/v1/cs/capacity?tenant=t-${uid}"}
- {id: get-group, versions: [1, 2], http: "GET /nacos/v1/cs/capacity?group=g-${uid}"}
- {id: v3-get-unknown, versions: [3], http: "GET /nacos/v3/admin/cs/capacity?namespaceId=t-${uid}"}
- {id: v3-get-group-unknown, versions: [3], http: "GET /nacos/v3/admin/cs/capacity?groupName=g-${uid}"}
- {id: v3-get-nothing, versions: [3], http: "GET /nacos/v3/admin/cs/capacity"}
- {id: v3-set, versions: [3], http: "POST /nacos/v3/admin/cs/capacity", form: {namespaceId: "t-${uid}", quota: 1, maxSize: 20}}
- {id: v3-set-nothing, versions: [3], http: "POST /nacos/v3/admin/cs/capacity", form: {namespaceId: "t-${uid}"}}
- {id: v3-set-nobody, versions: [3], http: "POST /nacos/v3/admin/cs/capacity", form: {quota: 1}}
- {id: v3-get, versions: [3], http: "GET /nacos/v3/admin/cs/capacity?namespaceId=t-${uid}"}
- {id: publish-small, http: "POST /nacos/v1/cs/configs", form: {dataId: a, group: x, tenant: "t-${uid}", content: "small"}}
- {id: publish-second-over-quota, http: "POST /nacos/v1/cs/configs", form: {dataId: b, group: x, tenant: "t-${uid}", content: "small"}}
- {id: publish-over-size, http: "POST /nacos/v1/cs/configs", form: {dataId: a, group: x, tenant: "t-${uid}", content: "${big}"}}
- wait: 1
- {id: read-a, http: "GET /nacos/v1/cs/configs?dataId=a&group=x&tenant=t-${uid}"}
- {id: read-b, http: "GET /nacos/v1/cs/configs?dataId=b&group=x&tenant=t-${uid}"}
- {id: usage, versions: [1, 2], http: "GET /nacos/v1/cs/capacity?tenant=t-${uid}"}
- {id: usage3, versions: [3], http: "GET /nacos/v3/admin/cs/capacity?namespaceId=t-${uid}"}
- {id: clean-a, http: "DELETE /nacos/v1/cs/configs?dataId=a&group=x&tenant=t-${uid}"}
- {id: clean-b, http: "DELETE /nacos/v1/cs/configs?dataId=b&group=x&tenant=t-${uid}"}
