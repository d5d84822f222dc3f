# What limits a figure, shown in the report when it misses its target. A figure is a constant of io.corduroy.load.report.Metric.
# The first matching entry is used. decisions/0006-rejected-optimizations.md has what did not help.
- scenarios: blocking-1|blocking-1-os|transacted-1|rate-.*
  figure: PER_SECOND
  holds: the fsync, the round trip, and thread handoffs on both sides
  needed: the waiting thread reads its response itself, without an event loop in between
- scenarios: .*-processes|.*-fresh|.*-per-send
  figure: PER_SECOND
  holds: JIT compilation in the client
  needed: spare CPUs, or a longer warm-up
- scenarios: blocking-.*|requests-.*
  figure: PER_SECOND
  holds: the client's CPU, mostly thread wakeups and socket writes
  needed: the waiting thread reads its response itself, without an event loop in between
- scenarios: fan-out-.*
  figure: PER_SECOND
  holds: a thread wakeup in the client for each subscriber
  needed: listeners of several sessions on one thread
- scenarios: queues-.*
  figure: PER_SECOND
  holds: the fsync, which four producers share
  needed: more concurrent producers
- scenarios: backlog-.*|selector-.*
  figure: PER_SECOND
  holds: JIT compilation of code that runs for the first time, on both sides
  needed: less code to compile when a backlog is first read, and fewer copies of the data read
- scenarios: first-message
  figure: P50
  holds: class loading and interpretation on both sides
  needed: fewer classes on the path of the first message
- scenarios: .*
  figure: SERVER_CPU
  holds: socket writes and thread wakeups; see the scenario's profile
  needed: fewer packets per message
- scenarios: .*
  figure: RESIDENT
  holds: the JVM's own footprint of about 70 MiB, and a young generation of 128 MiB
  needed: smaller objects that outlive the young generation, such as read-ahead buffers
- scenarios: rate-.*
  figure: P99
  holds: disk stalls and JIT compilation; Classic by default dispatches during its fsync, Corduroy after it
  needed: longer runs on a machine with spare CPUs
- scenarios: .*
  figure: P99
  holds: disk stalls, and JIT compiler threads that take the client's only CPU from a thread that has just woken
  needed: spare CPUs
- scenarios: .*
  figure: P999
  holds: disk stalls, which all providers meet
  needed: a faster disk
