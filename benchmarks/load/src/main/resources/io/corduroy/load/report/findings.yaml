# Why a target is missed: shown in a report in which it is. Figures are names of io.corduroy.load.report.Figure; the first entry that fits counts.
# See also docs/performance.md.
- scenarios: blocking-1|transacted-1|rate-.*
  figure: PER_SECOND
  holds: >
    The force of the disk and a bare round trip over loopback are two thirds of a send, and alone take longer than half of what the best peer needs for everything; the rest are hand-overs between threads, at the server from the loop to the thread that flushes and back.
  tried: >
    One force for a message and its acknowledgment 1.12 ×; epoll 1.11 ×; the force on the partition's loop 1.10 ×, but 0.77 × with eight senders; threads that wait write to the socket themselves
    1.14 × (0.91 to 1.26), but 0.88 × for eight requests at once, so it is left out.
  needed: replies read by the thread that waits for them, without a loop in between
- scenarios: blocking-1-os
  figure: PER_SECOND
  holds: hand-overs between threads on both sides
  tried: writes on the partition's loop 1.09 ×; threads that wait write to the socket themselves 1.13 × (1.06 to 1.24), left out for what it costs eight requests at once
  needed: replies read by the thread that waits for them, without a loop in between
- scenarios: blocking-.*
  figure: PER_SECOND
  holds: the client's processor, of which changing threads and writing to one socket for each producer are the largest parts
  tried: confirmations before deliveries, and company for who waits on a slow disk, together 1.05 × with 32 and 0.97 × with 8 senders
  needed: one link for all connections of a process
- scenarios: requests-.*
  figure: PER_SECOND
  holds: more than seven packets for a round trip, and between four and five waking threads in the client
  tried: acknowledgments that travel with the next request bring packets from 7.4 to 4.6 for a round trip, and no gain in time was shown
  needed: replies read by the thread that waits for them, without a loop in between
- scenarios: fan-out-.*
  figure: PER_SECOND
  holds: eleven packets in each direction for a message to ten subscribers, and eleven waking threads in the client; the partition takes 15 % of the server's time
  tried: telling the sender first 1.10 ×; listeners that say when they have something
  needed: one link for all connections of a process, and listeners of several sessions on one thread
- scenarios: queues-.*
  figure: PER_SECOND
  holds: the force of the disk, which four senders share
  tried: no waking for a flush that is under way, and company on a slow disk, together 1.20 × (0.87 to 1.47)
  needed: more senders at once; with four the disk decides
- scenarios: backlog-.*|selector-.*
  figure: PER_SECOND
  holds: the virtual machine compiling code that runs for the first time, about half of the processor's time on both sides
  tried: >
    Smaller backlogs before the one that is measured, for all: 0.83 → 1.22 × for selectors.
    Marks that run ahead by time, reads by one thread, a cache that lets go of what was passed. The virtual machine's quick compiler alone: 1.6 × for a scan of 300,000 messages, nothing for one of
    2 million, and 1.4 × the processor for each message in the long run, so it is not the default.
  needed: less to compile when a backlog comes, and fewer copies of what is read
- scenarios: first-message
  figure: P50
  holds: the virtual machine loading and interpreting classes on both sides, 0.7 of 1.4 s of it after the port is open
  tried: an archive of classes, a start without the model of all commands and without MBeans, together 2.5 → 0.65 s of processor time until "ready"
  needed: fewer classes on the way of the first message
- scenarios: .*
  figure: SERVER_CPU
  holds: writing to sockets and waking threads; see the profile of the scenario
  tried: what is said of the scenario's messages per second
  needed: fewer packets for a message
- scenarios: .*
  figure: RESIDENT
  holds: what the virtual machine needs for itself, some 70 MiB, and a young generation of 128 MiB
  tried: a tail cache of 4 instead of 32 MiB, 441 → 154 MiB with a window of 256
  needed: smaller pieces that outlive the young generation, such as what is read ahead
- scenarios: rate-.*
  figure: P99
  holds: >
    Classic gives a message to its consumer while it is being forced (concurrentStoreAndDispatchQueues), Corduroy when it is safe. Of the 598 sends over 1.5 ms in twelve
    traced seconds a quarter waited for the driver's compilers, which keep the processor for up to 4 ms, a quarter for one request to the disk that took 69 ms, the others for shorter ones in a row, young
    collections of 4 to 10 ms every ten seconds, and the kernel's own threads.
  tried: a warm-up at the rate after the one at full speed, for all; against Artemis p99 is 0.29 × (NIO) and 0.40 × (AIO) at 1,000/s then
  needed: longer runs on a machine with processors to spare
- scenarios: rate-.*
  figure: P999
  holds: the disk, whose slowest force in a thousand takes between 6 and 12 ms for a bare loop at the same rate, and so for all providers
  tried: zeros ahead of the log in smaller pieces, 0.93 × the time of a force
  needed: another disk
- scenarios: .*
  figure: P99
  holds: pauses of the disk, and compilers that take the one processor of the driver from whoever was just woken
  tried: zeros ahead of the log in smaller pieces, 0.93 × the time of a force
  needed: processors to spare
- scenarios: .*
  figure: P999
  holds: pauses of the disk, and compilers that take the one processor of the driver from whoever was just woken
  tried: zeros ahead of the log in smaller pieces, 0.93 × the time of a force
  needed: processors to spare
