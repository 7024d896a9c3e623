#include "events.h"

#include <stdio.h>
#include <time.h>

static struct {
  uint32_t promised;
  uint32_t ballot; /* of the last entry of the log */
  uint32_t log_length;
  uint32_t committed;
  enum role role;
} told;

/* Slots count from 1. The event is written at once: the server may end at any time. */
static void tell(const struct node *self, const char *action, uint32_t slot) {
  struct timespec time;
  clock_gettime(CLOCK_REALTIME, &time);
  printf("{\"time\":%lld.%03ld,\"node\":\"n%d\",\"action\":\"%s\",\"ballot\":%u,\"slot\":%u", (long long)time.tv_sec,
         time.tv_nsec / 1000000, self->id + 1, action, self->promised, slot);
  const struct entry *entry = slot > 0 ? &self->log[slot - 1] : NULL;
  if (entry) printf(",\"entry\":{\"ballot\":%u,\"client\":%u,\"request\":%u}", entry->ballot, entry->client, entry->request);
  puts("}");
  fflush(stdout);
}

/* How much of the log is of earlier ballots than the server takes part in. */
static uint32_t inherited(const struct node *self) {
  uint32_t length = self->log_length;
  while (length > 0 && self->log[length - 1].ballot == self->promised) length--;
  return length;
}

static void remember(const struct node *self) {
  told.promised = self->promised;
  told.ballot = self->log_length == 0 ? 0 : self->log[self->log_length - 1].ballot;
  told.log_length = self->log_length;
  told.committed = self->committed;
  told.role = self->role;
}

void tell_start(const struct node *self) {
  remember(self);
  tell(self, "start", self->log_length);
}

void tell_sync(const struct node *self) { tell(self, "sync", 0); }

void tell_events(const struct node *self) {
  int is_new = self->promised != told.promised;
  uint32_t before = inherited(self);
  uint32_t known = told.ballot == self->promised ? told.log_length : before;
  if (is_new) told.committed = 0;
  if (is_new && self->role != FOLLOWER) tell(self, "startElection", 0);
  if (is_new) tell(self, "promise", before);
  if (self->role == LEADER && (is_new || told.role != LEADER)) tell(self, "becomeLeader", before);
  if (self->log_length > known) tell(self, self->role == LEADER ? "invoke" : "accept", self->log_length);
  if (self->committed > told.committed) tell(self, "commit", self->committed);
  remember(self);
}
