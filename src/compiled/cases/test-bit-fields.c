/* Bit fields in states and messages. */

#include <stddef.h>
#include <stdint.h>

struct node { uint8_t x : 2; uint8_t y : 1; };
void tick(struct node *s) { if (s->x < 2) s->x++; }

enum role { FOLLOWER, CANDIDATE, LEADER };
struct entry { uint8_t value : 3; };

/* Fields that are fixed, stored and volatile share their bytes. */
struct __attribute__((packed)) mixed {
  unsigned id : 2;
  unsigned stored : 3;
  int leads : 1;
  int debt : 11;
  unsigned : 3;
  enum role role : 2;
  uint64_t far : 40;
  struct { unsigned log_length : 2, votes : 2; };
  struct entry log[2];
};
struct report { int debt : 11; unsigned id : 2; };

void persist(const void *place, size_t size);
void send_report(const struct report *message);

__attribute__((noinline)) static void copy(volatile uint8_t *to, volatile uint8_t *from) { *to = *from; }

void advance(struct mixed *s) {
  if (s->stored == 2) return;
  s->stored++;
  s->leads = -1;
  s->debt -= 300;
  s->role = LEADER;
  s->far += 1000;
  s->votes |= 1 << s->id;
  /* The other bits of this entry are never set. */
  volatile struct entry entry;
  entry.value = 4 + s->stored;
  copy((uint8_t *)&s->log[s->log_length++], (volatile uint8_t *)&entry);
  persist(s, sizeof *s);
  send_report(&(struct report){.debt = s->debt, .id = s->id});
}

void restart(struct mixed *s) { s->far = s->leads ? 1 : 7; }
void renumber(struct mixed *s) { s->id++; }
