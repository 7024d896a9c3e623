/* Each line that depends on the machine ends with the kind of its warning. The comment "long" counts for nothing. */

#include <assert.h>
#include <limits.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

typedef unsigned long ballot_t;
typedef size_t index_t;
struct node { uint8_t x, log[8]; uint32_t first, length; size_t count; int number; ballot_t ballot; char c; };
void persist(const void *place, size_t size);

static index_t find(const struct node *s, uint8_t wanted) {
  for (index_t i = s->first; i < s->length; i++)
    if (s->log[i] == wanted) return i;
  return SIZE_MAX;
}

void harmless(struct node *s, size_t n) {
  for (size_t i = s->length; i-- > 0;) s->log[i] = 0;
  for (size_t i = 0; i < sizeof s->log / sizeof *s->log; i++) s->log[i]++;
  for (int i = 0; i < s->number; i++) memmove(s->log, s->log + 1, (s->number - 1) * sizeof *s->log);
  for (;;) if (find(s, 3) == SIZE_MAX) break;
  s->count++;
  s->count = (s->count + n - 1) % n;
  size_t size = sizeof *s - offsetof(struct node, log);
  size *= 2;
  persist(s, size);
  persist(&s->count, sizeof s->count);
  long small = s->x;
  s->x = small * 3 + 1;
  long long large = 1LL << 40;
  s->x = large * s->x > UINT32_MAX;
  s->x = (uint8_t)(s->ballot * 31);
  s->x = (s->ballot + 1) & 7;
  s->x = &s->log[3] - s->log;
  assert(strlen("long") < s->count);
  if (s->c >= '0' && s->c <= '9') s->c = 'a' + s->x % 10;
}

static size_t twice(size_t n) { return 2 * n; }
static const size_t LIMIT = 4000000000u;

void compared(struct node *s) { size_t n = 4294967295u; n += 1 + s->x; s->x = n > 5; } // width
void stored(struct node *s) { s->ballot++; } // width
void signed_long(struct node *s) { long n = 2147483647; s->x = n + s->x; } // width
void converted(struct node *s) { intptr_t n = 0x80000000u; s->x = n < 0; } // width
void narrowed(struct node *s) { size_t n = 1ULL << 32; if (n) s->x = 1; } // width
void shifted(struct node *s) { s->x = (1UL << (30 + s->x % 4)) & 1; } // width
void inverted(struct node *s) { s->x = ~0UL >> 31; } // width
void below_zero(struct node *s) { size_t n = s->x; s->x = n - 1 > UINT32_MAX; } // width
void divided(struct node *s) { s->x = (s->count - 1) % 7; } // width
void widened(struct node *s) { uint64_t all = SIZE_MAX; s->x = all >> 40; } // width
void mixed(struct node *s) { long n = -1; s->x = n < s->first; } // width
void called(struct node *s) { s->x = twice(LIMIT) > LIMIT; } // width
void size_of_long(struct node *s) { s->x = sizeof(long); } // width
void size_of_pointer(struct node *s) { if (sizeof s == 8) s->x = 3; } // width
void size_of_size(struct node *s) { int bits = CHAR_BIT * sizeof(size_t); s->x = bits > 32; } // width
void size_of_struct(struct node *s) { s->x = sizeof *s; } // width
void limit(struct node *s) { s->x = LONG_MAX > INT_MAX; } // width
void address(struct node *s) { s->first = (uintptr_t)s; } // width
void fast(struct node *s) { uint_fast32_t n = s->x; s->x = n; } // width
void zeros(struct node *s) { s->x = __builtin_clzl(s->x); } // width
void checked(struct node *s) { size_t n; s->x = __builtin_mul_overflow(s->first, 1 << 20, &n); } // width

void hashed(struct node *s) {
  size_t hash = 5381;
  for (int i = 0; i < 8; i++) hash = hash * 3 + s->log[i];
  s->x = hash % 3; // width
}

#if SIZE_MAX > 0xffffffffu // width
#endif
#ifdef __LP64__ // width
#endif

void high(struct node *s) { char c = (char)200; s->x = c; } // sign
void negative(struct node *s) { s->x = s->c < 0; } // sign
void maybe_high(struct node *s) { char c = s->x + 126; s->x = c > 100; } // sign

void scaled(struct node *s) { s->x = s->first * (size_t)1000 > 5; } // with large inputs
