/* Functions that set `bad` only in a corner that a search has to reach. */

#include <stddef.h>
#include <stdint.h>

struct node { uint8_t a, b, bad; };
struct ping { uint8_t value; };

void persist(const void *place, size_t size);
void send_ping(uint8_t to, const struct ping *message);

void ping_once(struct node *self) {
  if (self->b) return;
  self->b = 1;
  persist(&self->b, 1);
  send_ping(0, &(struct ping){1});
}

void on_ping(struct node *self, const struct ping *message) { self->bad = message->value; }

struct queue { uint8_t log[2]; int8_t log_length; uint8_t bad; };
void pop(struct queue *self) { self->log_length--; }

struct pair { uint8_t a, cells[2], bad; };
void look(struct pair *self) { self->bad = !self->a && !self->cells[0] && self->cells[1]; }

void rest(struct node *self) { (void)self; }

void count_ping(struct node *self, const struct ping *message) {
  self->bad = self->a;
  self->a = message->value;
  persist(&self->a, 1);
  persist(&self->b, 1);
}

struct counter { uint16_t count; uint8_t bad; };

void late_unset(struct counter *self) {
  uint8_t volatile unset[8];
  if (self->count < 2100) self->count++;
  else self->bad = unset[3] != 0xa5;
}

static int volatile flipped;
void late_flip(struct counter *self) {
  if (self->count < 2100) self->count++;
  else flipped ^= 1;
}

enum method { GET = 4, PUT = 9 };
void request(struct node *self, enum method method, uint8_t mask) { self->bad = method == PUT && mask == 3; }

/* Counts the restarts in a row that did not come to their end. */
void recover(struct counter *self) {
  self->bad = self->count == 2;
  self->count++;
  persist(&self->count, sizeof self->count);
  self->count = 0;
  persist(&self->count, sizeof self->count);
}
