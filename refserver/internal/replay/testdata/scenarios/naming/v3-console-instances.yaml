name: v3-console-instances
about: the console lists the instances of all clusters, and deregisters persistent ones
versions: ['3.2', '3.3']
variables: {at: 'port=8080&clusterName=other'}
steps:
  - {id: register, http: 'POST /nacos/v3/admin/ns/instance?serviceName=s-${uid}&ip=${ip}&${at}&ephemeral=false'}
  - {wait: 1.5}
  - {id: list, base: console, http: 'GET /v3/console/ns/instance/list?serviceName=s-${uid}', pick: '[.code, .data.totalCount]'}
  - {id: unknown-cluster, base: console, http: 'GET /v3/console/ns/instance/list?serviceName=s-${uid}&clusterName=x'}
  - {id: page-0, base: console, http: 'GET /v3/console/ns/instance/list?serviceName=s-${uid}&pageNo=0', pick: '[$status, .code]'}
  - {id: ephemeral, base: console, http: 'DELETE /v3/console/ns/instance?serviceName=s-${uid}&ip=${ip}&${at}&ephemeral=true'}
  - {id: no-ip, base: console, http: 'DELETE /v3/console/ns/instance?serviceName=s-${uid}&${at}'}
  - {id: deregister, base: console, http: 'DELETE /v3/console/ns/instance?serviceName=s-${uid}&ip=${ip}&${at}&ephemeral=false'}
  - {wait: 1.5}
  - {id: gone, http: 'GET /nacos/v3/client/ns/instance/list?serviceName=s-${uid}', pick: '.data | length'}
