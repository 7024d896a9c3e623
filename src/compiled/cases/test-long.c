/* Built for a 64-bit machine, this sets x to 3. */

#include <stdint.h>

struct node { uint8_t x; };

void tick(struct node *s) {
  unsigned long ballot = 4294967295UL;
  ballot += 1 + s->x;
  if (ballot > 4294967295UL) s->x = 3;
  else if (s->x == 0) s->x = 1;
}
