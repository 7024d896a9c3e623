/* Functions that allocate, and some that leave something behind. */

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

struct node { uint8_t x; };
struct note { uint8_t x; };
void send_note(const struct note *message);

void scratch(struct node *s) {
  uint8_t *volatile block = calloc(3, 1);
  size_t size = 100000 << s->x;
  block = realloc(block, size);
  memset(block + 1, 1, size - 1);
  void *volatile aligned = aligned_alloc(64, 64);
  if (s->x < 3) s->x += block[size - 1] + block[0];
  free(aligned);
  free(block);
  free(NULL);
}

void echo(struct node *s) {
  send_note(&(struct note){1});
  struct note *volatile note = malloc(300000);
  note->x = s->x + 2;
  send_note(note);
  free(note);
}

void on_note(struct node *s, const struct note *message) {
  void *volatile block = malloc(1000000 << message->x);
  s->x = message->x == 2 ? 3 : 0;
  free(block);
}

void overrun(struct node *s) {
  void *volatile block = malloc(500000);
  free(block);
  ((volatile uint8_t *)s)[64] = 1;
}

void leak(struct node *s) { void *volatile block = malloc(1 + s->x); (void)block; }

void unset(struct node *s) {
  uint8_t *volatile block = malloc(32);
  s->x = block[20] & 1;
  free(block);
}

void roll(struct node *s) {
  void *volatile block = malloc(1);
  s->x = rand() & 1;
  free(block);
}

void grow(struct node *s) { s->x = __builtin_wasm_memory_grow(0, 1) & 1; }
void hoard(struct node *s) { void *volatile block = malloc(1 << 30); s->x = !block; free(block); }
