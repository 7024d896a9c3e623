/* Connects one server of multi-paxos.c to Muchado. Request n is the only request of client n. */

#include "../../implementations/multi-paxos.h"
#include "muchado.h"

static struct node self;

struct message {
  enum { PREPARE, PROMISE, ACCEPT, ACCEPTED } kind;
  union {
    struct prepare prepare;
    struct promise promise;
    struct accept accept;
    struct accepted accepted;
  };
};

#define MESSAGE(...) muchado_bytes(&(struct message){__VA_ARGS__}, sizeof(struct message))
#define TO_OTHERS for (int to = 0; to < NODES; to++) if (to != self.id)

void persist(const void *place, size_t size) { muchado_store("durable", muchado_bytes(place, size)); }

void send_prepare(const struct prepare *m) {
  TO_OTHERS muchado_send(to, MESSAGE(PREPARE, .prepare = *m), "prepare ballot=%u", m->ballot);
}

void send_promise(uint8_t to, const struct promise *m) {
  muchado_send(to, MESSAGE(PROMISE, .promise = *m), "promise ballot=%u entries=%u", m->ballot, m->log_length);
}

void send_accept(const struct accept *m) {
  TO_OTHERS muchado_send(to, MESSAGE(ACCEPT, .accept = *m), "accept ballot=%u entries=%u", m->ballot, m->log_length);
}

void send_accepted(uint8_t to, const struct accepted *m) {
  muchado_send(to, MESSAGE(ACCEPTED, .accepted = *m), "accepted ballot=%u entries=%u", m->ballot, m->length);
}

/* The state machine appends each command to a list, and returns the list. */
void send_answer(const struct answer *m) {
  muchado_value commands = muchado_list();
  for (uint32_t i = 0; i < m->length; i++)
    if (self.log[i].request != 0) muchado_push(commands, muchado_number(self.log[i].command));
  muchado_answer(m->client, commands);
}

void muchado_on_start(int node, int nodes) {
  self.id = node;
  muchado_read(muchado_load("durable"), &self.promised, offsetof(struct node, role) - offsetof(struct node, promised));
  on_restart(&self);
}

void muchado_on_message(int from, muchado_value bytes) {
  struct message m;
  muchado_read(bytes, &m, sizeof m);
  if (m.kind == PREPARE) on_prepare(&self, &m.prepare);
  if (m.kind == PROMISE) on_promise(&self, &m.promise, from);
  if (m.kind == ACCEPT) on_accept(&self, &m.accept);
  if (m.kind == ACCEPTED) on_accepted(&self, &m.accepted, from);
}

void muchado_on_timer(muchado_value name) {
  if (muchado_is(name, "election")) on_election_timeout(&self);
  else on_heartbeat_timeout(&self);
}

void muchado_on_request(int id, muchado_value request) {
  on_request(&self, &(struct request){.request = 1, .command = muchado_as_number(muchado_item(request, 1)), .client = id});
}

void muchado_on_observe(void) {
  muchado_term(self.promised);
  muchado_leads(self.role == LEADER);
  muchado_committed(self.committed);
  for (const struct entry *entry = self.log; entry < self.log + self.log_length; entry++) {
    if (entry->ballot == 0) muchado_fail("an entry without a ballot");
    muchado_entry(entry->ballot, entry->request == 0 ? MUCHADO_NULL : muchado_number(entry->command));
  }
}
