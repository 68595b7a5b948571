name: cfg-lp-immediate
versions: [1, 2, '3.0', '3.1']
steps:
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-a", group: L, content: v1}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-b", group: L, content: v1}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-a", group: L, content: v1, tenant: "${uid}-t"}}
- wait: 1.5
- {id: stale, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-a\x02L\x02${md5:old}\x01"}, headers: {Long-Pulling-Timeout: 10000}, timed: true, hdr: [Content-Type, Cache-Control, Pragma, Expires]}
- {id: blank-md5-existing, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-a\x02L\x02\x01"}, headers: {Long-Pulling-Timeout: 10000}, timed: true}
- {id: absent-with-md5, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-none\x02L\x02${md5:v1}\x01"}, headers: {Long-Pulling-Timeout: 10000}, timed: true}
- {id: tenant, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-a\x02L\x02${md5:old}\x02${uid}-t\x01"}, headers: {Long-Pulling-Timeout: 10000}, timed: true}
- {id: three-keys-two-differ, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-b\x02L\x02${md5:old}\x01${uid}-a\x02L\x02${md5:v1}\x01${uid}-a\x02L\x02${md5:old}\x02${uid}-t\x01"}, headers: {Long-Pulling-Timeout: 10000}, timed: true, pick: 'rtrimstr("\n") | split("%01") | map(select(. != "")) | sort'}
- {id: no-final-line-mark, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-b\x02L\x02${md5:old}\x01${uid}-a\x02L\x02${md5:old}"}, headers: {Long-Pulling-Timeout: 10000}, timed: true}
- {id: nohangup-same, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-a\x02L\x02${md5:v1}\x01"}, headers: {Long-Pulling-Timeout: 10000, Long-Pulling-Timeout-No-Hangup: "true"}, timed: true, hdr: [Content-Type, Cache-Control]}
- {id: nohangup-differs, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-a\x02L\x02${md5:old}\x01"}, headers: {Long-Pulling-Timeout: 10000, Long-Pulling-Timeout-No-Hangup: "true"}, timed: true}
- {id: nohangup-absent-blank, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-none\x02L\x02\x01"}, headers: {Long-Pulling-Timeout: 10000, Long-Pulling-Timeout-No-Hangup: "true"}, timed: true}
- {id: query-string, http: POST /nacos/v1/cs/configs/listener, query: {Listening-Configs: "${uid}-a\x02L\x02${md5:old}\x01"}, headers: {Long-Pulling-Timeout: 10000}, timed: true}
- {id: duplicate-key-last-wins, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-a\x02L\x02${md5:old}\x01${uid}-a\x02L\x02${md5:v1}\x01"}, headers: {Long-Pulling-Timeout: 10000, Long-Pulling-Timeout-No-Hangup: "true"}, timed: true}
---
name: cfg-lp-short-poll
versions: [1, 2, '3.0', '3.1']
steps:
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-a", group: L, content: v1}}
- wait: 1.5
- {id: no-headers, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-a\x02L\x02${md5:old}\x01"}, hdr: [Probe-Modify-Response, Probe-Modify-Response-New, Content-Type, Cache-Control, Pragma, Expires]}
- {id: no-headers-tenant, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-a\x02L\x02${md5:old}\x02${uid}-t\x01"}, hdr: [Probe-Modify-Response, Probe-Modify-Response-New]}
- {id: no-headers-same, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-a\x02L\x02${md5:v1}\x01"}, hdr: [Probe-Modify-Response, Probe-Modify-Response-New]}
- {id: client-2.0.3, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-a\x02L\x02${md5:old}\x01"}, headers: {Client-Version: 2.0.3}, hdr: [Probe-Modify-Response, Probe-Modify-Response-New]}
- {id: client-3.0.0, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-a\x02L\x02${md5:old}\x01"}, headers: {Client-Version: 3.0.0}, hdr: [Probe-Modify-Response, Probe-Modify-Response-New, content]}
- {id: client-named, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-a\x02L\x02${md5:old}\x01"}, headers: {Client-Version: "Nacos-Java-Client:v2.5.1"}, hdr: [Probe-Modify-Response, Probe-Modify-Response-New]}
---
name: cfg-lp-malformed
versions: [1, 2, '3.0', '3.1']
steps:
- {id: blank, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: ""}, headers: {Long-Pulling-Timeout: 10000}, hdr: [Content-Type]}
- {id: absent, http: POST /nacos/v1/cs/configs/listener, form: {x: y}, headers: {Long-Pulling-Timeout: 10000}, hdr: [Content-Type]}
- {id: one-word, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "abc\x01"}, headers: {Long-Pulling-Timeout: 10000, Long-Pulling-Timeout-No-Hangup: "true"}, hdr: [Content-Type]}
- {id: two-words, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}\x02g\x01"}, headers: {Long-Pulling-Timeout: 10000, Long-Pulling-Timeout-No-Hangup: "true"}, hdr: [Content-Type]}
- {id: five-words, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}\x02g\x02m\x02t\x02z\x01"}, headers: {Long-Pulling-Timeout: 10000, Long-Pulling-Timeout-No-Hangup: "true"}, hdr: [Content-Type]}
- {id: no-line-mark, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}\x02g\x02m"}, headers: {Long-Pulling-Timeout: 10000, Long-Pulling-Timeout-No-Hangup: "true"}, hdr: [Content-Type]}
- {id: timeout-not-number, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}\x02g\x02\x01"}, headers: {Long-Pulling-Timeout: abc}, timeout: 40, timed: true, hdr: [Content-Type]}
- {id: bad-percent, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}%zz\x02g\x02m\x01"}, headers: {Long-Pulling-Timeout: 10000, Long-Pulling-Timeout-No-Hangup: "true"}, hdr: [Content-Type]}
- {id: bad-dataId, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}/x\x02g\x02m\x01"}, headers: {Long-Pulling-Timeout: 10000, Long-Pulling-Timeout-No-Hangup: "true"}, hdr: [Content-Type]}
- {id: double-encoded, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}%02g%02m%01"}, headers: {Long-Pulling-Timeout: 10000, Long-Pulling-Timeout-No-Hangup: "true"}, hdr: [Content-Type]}
- {id: get-method, http: GET /nacos/v1/cs/configs/listener, query: {Listening-Configs: "${uid}\x02g\x02m\x01"}, headers: {Long-Pulling-Timeout: 10000}, hdr: [Content-Type]}
---
name: cfg-lp-hold-times
versions: [1, 2, '3.0', '3.1']
steps:
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-a", group: L, content: v1}}
- wait: 1.5
- together:
  - [{id: hold-10000, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-a\x02L\x02${md5:v1}\x01"}, headers: {Long-Pulling-Timeout: 10000}, timed: true, timeout: 60, hdr: [Content-Type, Cache-Control, Pragma, Expires]}]
  - [{id: hold-30000, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-a\x02L\x02${md5:v1}\x01"}, headers: {Long-Pulling-Timeout: 30000}, timed: true, timeout: 60}]
  - [{id: hold-1000, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-a\x02L\x02${md5:v1}\x01"}, headers: {Long-Pulling-Timeout: 1000}, timed: true, timeout: 60}]
  - [{id: hold-15000, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-a\x02L\x02${md5:v1}\x01"}, headers: {Long-Pulling-Timeout: 15000}, timed: true, timeout: 60}]
  - [{id: hold-negative, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-a\x02L\x02${md5:v1}\x01"}, headers: {Long-Pulling-Timeout: -1}, timed: true, timeout: 60}]
  - [{id: hold-nohangup-false, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-a\x02L\x02${md5:v1}\x01"}, headers: {Long-Pulling-Timeout: 10000, Long-Pulling-Timeout-No-Hangup: "false"}, timed: true, timeout: 60}]
  - [{id: hold-absent-blank-md5, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-none\x02L\x02\x01"}, headers: {Long-Pulling-Timeout: 10000}, timed: true, timeout: 60}]
---
name: cfg-lp-wakeups
versions: [1, 2, '3.0', '3.1']
steps:
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-chg", group: L, content: v1}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-del", group: L, content: v1}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-same", group: L, content: v1}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-meta", group: L, content: v1}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-t", group: L, content: v1, tenant: "${uid}-ns"}}
- wait: 1.5
- together:
  - [{id: change-wakes-with-only-its-key, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-chg\x02L\x02${md5:v1}\x01${uid}-same\x02L\x02${md5:v1}\x01"}, headers: {Long-Pulling-Timeout: 10000}, timed: true, hdr: [Cache-Control, Content-Type]}]
  - [{id: delete-wakes, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-del\x02L\x02${md5:v1}\x01"}, headers: {Long-Pulling-Timeout: 10000}, timed: true}]
  - [{id: create-wakes, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-new\x02L\x02\x01"}, headers: {Long-Pulling-Timeout: 10000}, timed: true}]
  - [{id: identical-does-not-wake, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-same\x02L\x02${md5:v1}\x01"}, headers: {Long-Pulling-Timeout: 10000}, timed: true}]
  - [{id: metadata-does-not-wake, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-meta\x02L\x02${md5:v1}\x01"}, headers: {Long-Pulling-Timeout: 10000}, timed: true}]
  - [{id: tenant-wakes, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-t\x02L\x02${md5:v1}\x02${uid}-ns\x01"}, headers: {Long-Pulling-Timeout: 10000}, timed: true}]
  - [{id: other-tenant-not-woken, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-t\x02L\x02\x01"}, headers: {Long-Pulling-Timeout: 10000}, timed: true}]
  - - wait: 2
    - {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-chg", group: L, content: v2}}
    - {http: DELETE /nacos/v1/cs/configs, query: {dataId: "${uid}-del", group: L}}
    - {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-new", group: L, content: v1}}
    - {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-same", group: L, content: v1}}
    - {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-meta", group: L, content: v1, type: json, desc: changed, config_tags: "q"}}
    - {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-t", group: L, content: v2, tenant: "${uid}-ns"}}
