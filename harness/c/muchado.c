/* The functions of muchado.h that the host does not provide itself, and the parts of the C library that it replaces. */

#include "muchado.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <wasi/api.h>

#ifdef __cplusplus
extern "C" {
#endif

MUCHADO_IMPORT(text) muchado_value muchado_host_text(const char *text, size_t size);
MUCHADO_IMPORT(parse) muchado_value muchado_host_parse(muchado_value text);
MUCHADO_IMPORT(send) void muchado_host_send(int to, muchado_value message, muchado_value text);
MUCHADO_IMPORT(store) void muchado_host_store(muchado_value key, muchado_value value);
MUCHADO_IMPORT(load) muchado_value muchado_host_load(muchado_value key);
MUCHADO_IMPORT(setting) muchado_value muchado_host_setting(muchado_value name);
MUCHADO_IMPORT(field) void muchado_host_field(muchado_value name, muchado_value value);
MUCHADO_IMPORT(fail) __attribute__((noreturn)) void muchado_host_fail(muchado_value text);

static muchado_value plain(const char *text) { return muchado_host_text(text, strlen(text)); }

static muchado_value formatted(const char *format, va_list values) {
  if (format == NULL) return MUCHADO_NULL;
  va_list again;
  va_copy(again, values);
  int size = vsnprintf(NULL, 0, format, again);
  va_end(again);
  if (size < 0) muchado_host_fail(plain("a text that cannot be formatted"));
  char *text = (char *)__builtin_alloca(size + 1);
  vsnprintf(text, size + 1, format, values);
  return muchado_host_text(text, size);
}

/* Declares `text` as the formatted arguments of the function. */
#define FORMAT_AS(text)                           \
  va_list values;                                 \
  va_start(values, format);                       \
  muchado_value text = formatted(format, values); \
  va_end(values)

muchado_value muchado_text(const char *format, ...) {
  FORMAT_AS(text);
  return text;
}

muchado_value muchado_json(const char *format, ...) {
  FORMAT_AS(text);
  return muchado_host_parse(text);
}

void muchado_send(int to, muchado_value message, const char *format, ...) {
  FORMAT_AS(text);
  muchado_host_send(to, message, text);
}

void muchado_fail(const char *format, ...) {
  FORMAT_AS(text);
  muchado_host_fail(text);
}

int muchado_is(muchado_value value, const char *text) {
  size_t size = strlen(text);
  void *bytes = __builtin_alloca(size);
  return muchado_read(value, bytes, size) == size && memcmp(bytes, text, size) == 0;
}

void muchado_store(const char *key, muchado_value value) { muchado_host_store(plain(key), value); }
muchado_value muchado_load(const char *key) { return muchado_host_load(plain(key)); }
muchado_value muchado_setting(const char *name) { return muchado_host_setting(plain(name)); }

void muchado_field(const char *name, muchado_value value) { muchado_host_field(plain(name), value); }
void muchado_term(double term) { muchado_field("term", muchado_number(term)); }
void muchado_leads(int leads) { muchado_field("leads", muchado_boolean(leads)); }
void muchado_compacted(double count) { muchado_field("compacted", muchado_number(count)); }
void muchado_committed(double count) { muchado_field("committed", muchado_number(count)); }
void muchado_applied(muchado_value applied) { muchado_field("applied", applied); }

/* The C library. A definition in the harness or in its library takes the place of a weak one. */

#define WEAK __attribute__((weak))

WEAK void __assert_fail(const char *text, const char *file, int line, const char *function) {
  muchado_fail("a failed assertion, %s,", text);
}

WEAK void abort(void) { muchado_fail("a call of abort"); }

/* A generator's seed in memory would tell equal states apart. */
WEAK long random(void) {
  unsigned number;
  (void)__wasi_random_get((uint8_t *)&number, sizeof number);
  return number >> 1;
}
WEAK int rand(void) { return random(); }
WEAK void srandom(unsigned seed) {}
WEAK void srand(unsigned seed) {}

/* So would old text in the buffer of a stream, and the flags that its first use sets. */
__attribute__((constructor(101))) static void unbuffer_streams(void) {
  FILE *streams[] = {stdout, stderr};
  for (int i = 0; i < 2; i++) {
    setvbuf(streams[i], NULL, _IONBF, 0);
    fprintf(streams[i], "%c\n", ' ');
  }
}

void MUCHADO_EXPORT(muchado_after_input)(void) {
  fflush(stdout);
  fflush(stderr);
}

#ifdef __cplusplus
}
#endif
