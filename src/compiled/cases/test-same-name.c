/* Structs whose names test-same-name-other.c uses too. */

#include <stdint.h>

struct node { uint8_t x, pad; };
struct note { uint8_t x, pad; };
typedef struct { uint8_t x, pad; } plain;
typedef struct tagged { uint8_t x, pad; } tagged_t;
struct hidden { uint8_t x, pad; };

void send_note(const struct note *message);

static void step(uint8_t *x) { if (*x < 3) ++*x; }

void tick(struct node *s) { step(&s->x); }
void tick_plain(plain *restrict s) { step(&s->x); }
void tick_tagged(tagged_t *s) { step(&s->x); }
void tick_untyped(void *place) { struct node *s = place; step(&s->x); }
void tick_hidden(struct hidden *s) { step(&s->x); }
void tell(struct node *s) { if (s->x == 0) send_note(&(struct note){.x = 3}); }
void on_note(struct node *s, const struct note *message) { s->x = message->x; }

enum size { SMALL = 1, LARGE = 3 };
void set(struct node *s, enum size size) { s->x = size; }

struct single { uint8_t x; };
void on_single(struct node *s, struct single message) { s->x = message.x; }
