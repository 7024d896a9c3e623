/* Other structs with the names of those in test-same-name.c, and structs that are only declared. */

#include <stdint.h>

struct node { uint8_t pad, x; };
struct note { uint8_t pad, x; };
typedef struct { uint8_t pad, x; } plain;
typedef struct { uint8_t pad, x; } tagged_t;
typedef struct hidden hidden_t;
struct absent;

int peek(void *p) { struct node *n = p; return n->x; }
int peek_all(struct node *a, struct note *b, plain *c, tagged_t *d) { return a->x + b->x + c->x + d->x; }

void tick_hidden(hidden_t *s);
void forward(hidden_t *s) { tick_hidden(s); }
void tick_absent(struct absent *s) { (void)s; }

__attribute__((noinline)) static void set(struct node *s, int x) { s->x = x; }
void tick_other(struct node *s) { set(s, s->pad); }

void post_note(const struct note *message);
void post(void) { post_note(&(struct note){.x = 3}); }
