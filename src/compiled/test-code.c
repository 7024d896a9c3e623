/* A register that two clients write, and functions that do each one thing wrong. */

#include <assert.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

enum phase { IDLE, WAITING };

struct entry {
  uint16_t value;
  uint8_t by;
};

struct node {
  uint8_t id;
  enum phase phase;
  uint32_t stored;
  uint8_t log_length;
  struct entry log[2];
  uint8_t votes;
};

struct write {
  uint32_t value;
};

struct written {
  uint32_t value;
};

void persist(const void *place, size_t size);
void send_write(const struct write *message);
void send_written(uint8_t to, const struct written *message);

void on_begin(struct node *self) {
  if (self->phase == WAITING) return;
  self->phase = WAITING;
  send_write(&(struct write){.value = self->id + 1});
}

/* Stores first. */
void on_write(struct node *self, const struct write *message, uint8_t from) {
  if (message->value <= self->stored) return;
  self->stored = message->value;
  persist(self, sizeof *self);
  send_written(from, &(struct written){.value = self->stored});
}

/* Answers first. */
void on_hasty_write(struct node *self, const struct write *message, uint8_t from) {
  if (message->value <= self->stored) return;
  self->stored = message->value;
  send_written(from, &(struct written){.value = self->stored});
  persist(&self->stored, sizeof self->stored);
}

void on_written(struct node *self, const struct written *message, uint8_t from) {
  (void)message;
  self->votes |= 1u << from;
}

void on_restart(struct node *self) { (void)self; }

void on_append(struct node *self, uint16_t value) {
  if (self->log_length == 2) return;
  self->log[self->log_length++] = (struct entry){.value = value, .by = self->id};
}

static int volatile zero;

void on_division(struct node *self) { self->stored = 6 / (self->stored + zero); }
void on_index(struct node *self) { self->log[self->log_length + 2 + zero].value = 1; }
void on_pointer(struct node *self) { *(int volatile *)((char *)self + 100000) = 1; }
void on_assertion(struct node *self) { assert(self->phase == WAITING); }
void on_range(struct node *self) { self->stored = 77; }
void on_loop(struct node *self) {
  while (self->phase == IDLE) __asm__ volatile("" ::: "memory");
}

static int calls;
void on_variable(struct node *self) { calls += 1 + self->stored; }

static struct node *volatile kept;
void on_heap(struct node *self) {
  kept = malloc(sizeof *self);
  memcpy(kept, self, sizeof *self);
}

void on_unset(struct node *self) {
  uint8_t volatile unset[8];
  self->stored = unset[3] & 1;
}

void on_clock(struct node *self) { self->stored = time(NULL) & 1; }

void on_rename(struct node *self) { self->id++; }
