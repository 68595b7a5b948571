# Every kind of data that a chaos run can write without being told to accept damage.
scenarios:
  - name: matrix
    description: Clients of all kinds write all kinds of data.
    workload: [all-data]
