/*
 * Multi-Paxos: a log that a majority of NODES servers keeps.
 *
 * The host owns a struct node for each server, calls the functions named on_…, and provides those named persist and send_….
 * All that a server knows is in its struct node: nothing is allocated, and no variable stands outside.
 */

#ifndef MULTI_PAXOS_H
#define MULTI_PAXOS_H

#include <stddef.h>
#include <stdint.h>

#ifndef NODES
#define NODES 3 /* up to 32 */
#endif
#ifndef LOG_CAPACITY
#define LOG_CAPACITY 1024
#endif
#ifndef BALLOT_MAX
#define BALLOT_MAX UINT32_MAX
#endif
#ifndef COMMAND
#define COMMAND uint64_t
#endif

typedef COMMAND command; /* the application's affair */

/* Requests of one client are numbered from 1; it sends the next one when the last is answered. */
struct request {
  uint32_t request;
  command command;
  uint16_t client;
};

struct entry {
  uint32_t ballot;  /* of the leader that appended it */
  uint32_t request; /* 0: nobody's, appended to commit what stands before it */
  command command;
  uint16_t client;
};

enum role { FOLLOWER, CANDIDATE, LEADER };

struct node {
  uint8_t id; /* from 0 */

  /* Durable. */
  uint32_t promised; /* the latest ballot it takes part in; it takes no orders from earlier ones */
  uint32_t log_length;
  struct entry log[LOG_CAPACITY];

  /* Lost in a crash. */
  enum role role;          /* in the ballot that it promised */
  uint32_t votes;          /* a candidate's: a bit for each server that promised */
  uint32_t committed;      /* a leader's: entries that a majority has */
  uint32_t stored[NODES];  /* a leader's: entries that others have, where those are more than committed */
};

struct prepare {
  uint32_t ballot;
};

struct promise {
  uint32_t ballot;
  uint32_t log_length;
  struct entry log[LOG_CAPACITY];
};

/* Ends with an entry of its ballot; without one it only says who leads. */
struct accept {
  uint32_t ballot;
  uint32_t log_length;
  struct entry log[LOG_CAPACITY];
};

struct accepted {
  uint32_t ballot;
  uint32_t length;
};

/* The first `length` entries are committed, and the client of the last one can be told. */
struct answer {
  uint32_t ballot;
  uint32_t length;
  uint32_t request;
  uint16_t client;
};

/* Provided by the host. What is stored must be safe when persist returns; a message may be lost, late or repeated. */
void persist(const void *place, size_t size);
void send_prepare(const struct prepare *message); /* to all others */
void send_promise(uint8_t to, const struct promise *message);
void send_accept(const struct accept *message); /* to all others */
void send_accepted(uint8_t to, const struct accepted *message);
void send_answer(const struct answer *message);

/* Called after a start, with what was stored and zeros elsewhere. */
void on_restart(struct node *self);
/* No leader was heard of for a while. */
void on_election_timeout(struct node *self);
/* From time to time: says again what may have been lost. */
void on_heartbeat_timeout(struct node *self);
void on_request(struct node *self, const struct request *message);
void on_prepare(struct node *self, const struct prepare *message);
void on_promise(struct node *self, const struct promise *message, uint8_t from);
void on_accept(struct node *self, const struct accept *message);
void on_accepted(struct node *self, const struct accepted *message, uint8_t from);

#endif
