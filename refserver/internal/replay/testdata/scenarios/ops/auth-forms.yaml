name: auth-forms
about: with authentication, the forms of naming are read, and unknown paths need no token
profile: auth
versions: [3]
variables: {token: "eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiJuYWNvcyIsImV4cCI6NDEwMjQ0NDgwMH0.f1zl3RiDjLY_Pq5GTM-GPv7l2h_TXxGBVBfrDtSPrkg"}
steps:
- {id: client, http: POST /nacos/v3/client/ns/instance, headers: {accessToken: "${token}"}, form: {serviceName: "s-${uid}", ip: "${ip}", port: 8080}}
- {id: admin, http: POST /nacos/v3/admin/ns/instance, headers: {accessToken: "${token}"}, form: {serviceName: "s-${uid}", ip: "${ip}", port: 8081}}
- {id: identity, http: POST /nacos/v3/admin/ns/instance, headers: {serverIdentity: tck}, form: {serviceName: "s-${uid}", ip: "${ip}", port: 8082}}
- {id: token-in-form, http: POST /nacos/v3/client/ns/instance, form: {accessToken: "${token}", serviceName: "s-${uid}", ip: "${ip}", port: 8083}}
- {id: unknown-path, http: GET /nacos/v3/admin/ns/none}
---
name: auth-forms-shipped
about: with the shipped switches, which forms of naming are read
profile: auth-shipped
versions: [3]
variables: {token: "eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiJuYWNvcyIsImV4cCI6NDEwMjQ0NDgwMH0.f1zl3RiDjLY_Pq5GTM-GPv7l2h_TXxGBVBfrDtSPrkg"}
steps:
- {id: client, http: POST /nacos/v3/client/ns/instance, headers: {accessToken: "${token}"}, form: {serviceName: "s-${uid}", ip: "${ip}", port: 8080}}
- {id: admin, http: POST /nacos/v3/admin/ns/instance, headers: {accessToken: "${token}"}, form: {serviceName: "s-${uid}", ip: "${ip}", port: 8081}}
