/* Preloaded into the processes of a benchmark; see Delays. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

static int (*next_fsync)(int), (*next_fdatasync)(int);
static int (*next_connect)(int, const struct sockaddr *, socklen_t);
static ssize_t (*next_pwrite)(int, const void *, size_t, off64_t);
static long fsync_us, stall_ns;
static const char *relayed_ports;

/* Shared with the benchmark through a file; see DiskBudget. */
static struct budget {
    atomic_llong bytes_per_second, written_bytes, added_fsync_us;
} *budget;

static void map_budget(const char *path) {
    int file = open(path, O_RDWR);
    budget = mmap(NULL, sizeof *budget, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    if (budget == MAP_FAILED) {
        perror(path);
        exit(1);
    }
    close(file);
}

__attribute__((constructor)) static void load(void) {
    next_fsync = dlsym(RTLD_NEXT, "fsync");
    next_fdatasync = dlsym(RTLD_NEXT, "fdatasync");
    next_connect = dlsym(RTLD_NEXT, "connect");
    fsync_us = atol(getenv("BENCH_FSYNC_US"));
    stall_ns = getenv("BENCH_STALL_MS") ? atol(getenv("BENCH_STALL_MS")) * 1000000 : 0;
    relayed_ports = getenv("BENCH_RELAYED_PORTS");
    next_pwrite = dlsym(RTLD_NEXT, "pwrite64");
    if (getenv("BENCH_DISK_BUDGET")) {
        map_budget(getenv("BENCH_DISK_BUDGET"));
    }
}

/* The writes of all threads queue for one disk, which saves up nothing while it is idle. */
static void occupy_disk(long long duration_ns) {
    static atomic_llong free_at_ns;
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    long long now_ns = now.tv_sec * 1000000000LL + now.tv_nsec, free_ns = free_at_ns, end_ns;
    do {
        end_ns = (free_ns > now_ns ? free_ns : now_ns) + duration_ns;
    } while (!atomic_compare_exchange_weak(&free_at_ns, &free_ns, end_ns));
    struct timespec end = {end_ns / 1000000000, end_ns % 1000000000};
    while (clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &end, NULL) == EINTR) {
    }
}

/* Zeros are free: they prepare new segments, which a log in its steady state recycles instead. */
ssize_t pwrite64(int file, const void *buffer, size_t count, off64_t offset) {
    const char *bytes = buffer;
    if (budget && count > 0 && (bytes[0] != 0 || memcmp(bytes, bytes + 1, count - 1) != 0)) {
        long long rate = budget->bytes_per_second;
        if (rate > 0) {
            occupy_disk(count * 1000000000LL / rate);
        }
        budget->written_bytes += count;
    }
    return next_pwrite(file, buffer, count, offset);
}

/* The disk stands still at the start of each second. */
static void await_end_of_stall(void) {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    if (time.tv_nsec < stall_ns) {
        time.tv_nsec = stall_ns;
        while (clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &time, NULL) == EINTR) {
        }
    }
}

static int delayed(int (*call)(int), int file) {
    await_end_of_stall();
        long delay_us = fsync_us + (budget ? budget->added_fsync_us : 0);
    struct timespec left = {delay_us / 1000000, delay_us % 1000000 * 1000};
    while (delay_us > 0 && nanosleep(&left, &left) != 0) {
    }
    return call(file);
}

int fsync(int file) { return delayed(next_fsync, file); }

int fdatasync(int file) { return delayed(next_fdatasync, file); }

/* Turns 127.0.0.1 into 127.0.0.2 if a relay listens on the port. */
static void redirect(unsigned char *host, in_port_t port) {
    char entry[8];
    snprintf(entry, sizeof entry, ",%u,", ntohs(port));
    if (memcmp(host, "\177\0\0\1", 4) == 0 && strstr(relayed_ports, entry)) {
        host[3] = 2;
    }
}

int connect(int socket, const struct sockaddr *address, socklen_t length) {
    union {
        struct sockaddr any;
        struct sockaddr_in v4;
        struct sockaddr_in6 v6;
    } to = {0};
    if (length > sizeof to) {
        return next_connect(socket, address, length);
    }
    memcpy(&to, address, length);
    if (to.any.sa_family == AF_INET) {
        redirect((unsigned char *) &to.v4.sin_addr, to.v4.sin_port);
    } else if (to.any.sa_family == AF_INET6 && IN6_IS_ADDR_V4MAPPED(&to.v6.sin6_addr)) {
        redirect(to.v6.sin6_addr.s6_addr + 12, to.v6.sin6_port);
    }
    return next_connect(socket, &to.any, length);
}
