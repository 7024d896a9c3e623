#include "multi-paxos.h"

#include <string.h>

/* Ballots are dealt out in turn, so each has one owner. */
static uint8_t owner_of(uint32_t ballot) { return (uint8_t)((ballot - 1) % NODES); }

static uint32_t last_ballot(const struct entry *log, uint32_t length) {
  return length == 0 ? 0 : log[length - 1].ballot;
}

static int is_majority(int servers) { return servers > NODES / 2; }

static int count(uint32_t votes) {
  int sum = 0;
  for (; votes != 0; votes &= votes - 1) sum++;
  return sum;
}

/* Everything durable stands together, the log last. */
static void store(const struct node *self) {
  size_t fixed = offsetof(struct node, log) - offsetof(struct node, promised);
  persist(&self->promised, fixed + self->log_length * sizeof *self->log);
}

static void copy_log(struct node *self, const struct entry *log, uint32_t length) {
  memcpy(self->log, log, length * sizeof *log);
  self->log_length = length;
}

/* Takes part in a ballot. Whatever it was in an earlier one, it is no more. */
static void join(struct node *self, uint32_t ballot, enum role role) {
  self->promised = ballot;
  self->role = role;
  self->votes = 0;
  self->committed = 0;
  memset(self->stored, 0, sizeof self->stored);
}

static void propose(const struct node *self) {
  struct accept message = {.ballot = self->promised, .log_length = self->log_length};
  memcpy(message.log, self->log, self->log_length * sizeof *self->log);
  send_accept(&message);
}

static void answer(const struct node *self, uint32_t length) {
  const struct entry *entry = &self->log[length - 1];
  if (entry->request == 0) return;
  send_answer(&(struct answer){
      .ballot = self->promised, .length = length, .request = entry->request, .client = entry->client});
}

/* Commits what a majority has. The log that was acknowledged ends with an entry of this ballot: only then is what was adopted safe. */
static void commit(struct node *self) {
  for (uint32_t length = self->log_length; length > self->committed; length--) {
    int holders = 1;
    for (int node = 0; node < NODES; node++) holders += self->stored[node] >= length;
    if (!is_majority(holders)) continue;
    while (self->committed < length) answer(self, ++self->committed);
    for (int node = 0; node < NODES; node++)
      if (self->stored[node] <= length) self->stored[node] = 0;
    return;
  }
}

static void append(struct node *self, const struct request *request) {
  if (self->log_length == LOG_CAPACITY) return;
  self->log[self->log_length++] = (struct entry){.ballot = self->promised,
                                                 .request = request->request,
                                                 .command = request->command,
                                                 .client = request->client};
  store(self);
  propose(self);
  commit(self);
}

static void count_votes(struct node *self) {
  if (!is_majority(count(self->votes))) return;
  self->votes = 0;
  self->role = LEADER;
  if (self->log_length == 0) propose(self);
  else append(self, &(struct request){.request = 0}); /* so that what it adopted can be committed */
}

void on_restart(struct node *self) { join(self, self->promised, FOLLOWER); }

void on_election_timeout(struct node *self) {
  if (self->role == LEADER) return;
  uint32_t ahead = (self->id + NODES - self->promised % NODES) % NODES;
  if (BALLOT_MAX - self->promised < 1 + ahead) return; /* ballots are never used again */
  join(self, self->promised + 1 + ahead, CANDIDATE);
  self->votes = 1u << self->id;
  store(self);
  send_prepare(&(struct prepare){.ballot = self->promised});
  count_votes(self);
}

void on_heartbeat_timeout(struct node *self) {
  if (self->role == CANDIDATE) send_prepare(&(struct prepare){.ballot = self->promised});
  if (self->role == LEADER) propose(self);
}

void on_prepare(struct node *self, const struct prepare *message) {
  uint32_t ballot = message->ballot;
  if (ballot < self->promised || last_ballot(self->log, self->log_length) == ballot) return;
  if (ballot > self->promised) {
    join(self, ballot, FOLLOWER);
    store(self);
  }
  /* Also if it promised before: that may have been lost. */
  struct promise reply = {.ballot = ballot, .log_length = self->log_length};
  memcpy(reply.log, self->log, self->log_length * sizeof *self->log);
  send_promise(owner_of(ballot), &reply);
}

void on_promise(struct node *self, const struct promise *message, uint8_t from) {
  if (self->role != CANDIDATE || message->ballot != self->promised) return;
  /* The log that the latest leader wrote has all that is committed; of its logs, the longest. */
  uint32_t theirs = last_ballot(message->log, message->log_length);
  uint32_t ours = last_ballot(self->log, self->log_length);
  if (theirs > ours || (theirs == ours && message->log_length > self->log_length))
    copy_log(self, message->log, message->log_length);
  self->votes |= 1u << from;
  count_votes(self);
}

void on_request(struct node *self, const struct request *message) {
  if (self->role != LEADER) return;
  for (uint32_t length = self->log_length; length > 0; length--) {
    const struct entry *entry = &self->log[length - 1];
    if (entry->client != message->client || entry->request < message->request) continue;
    /* It is there already, and takes effect once. */
    if (entry->request == message->request && length <= self->committed) answer(self, length);
    return;
  }
  append(self, message);
}

void on_accept(struct node *self, const struct accept *message) {
  uint32_t ballot = message->ballot;
  if (ballot < self->promised || last_ballot(message->log, message->log_length) != ballot) return;
  if (last_ballot(self->log, self->log_length) < ballot || self->log_length < message->log_length) {
    if (ballot > self->promised) join(self, ballot, FOLLOWER);
    copy_log(self, message->log, message->log_length);
    store(self);
  }
  send_accepted(owner_of(ballot), &(struct accepted){.ballot = ballot, .length = message->log_length});
}

void on_accepted(struct node *self, const struct accepted *message, uint8_t from) {
  if (self->role != LEADER || message->ballot != self->promised || message->length <= self->committed) return;
  if (message->length > self->stored[from]) self->stored[from] = message->length;
  commit(self);
}
