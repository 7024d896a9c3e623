/*
 * The interface between Muchado and a harness in C or C++. The host `webassembly` provides this header and links muchado.c.
 * A harness runs one node, and may keep its state anywhere: in static variables or on the heap.
 */

#ifndef MUCHADO_H
#define MUCHADO_H

#include <stddef.h>

#ifdef __cplusplus
extern "C" {
#endif

#define MUCHADO_IMPORT(name) __attribute__((import_module("muchado"), import_name(#name)))
#define MUCHADO_EXPORT(name) __attribute__((export_name(#name))) name
#define MUCHADO_FORMAT(at) __attribute__((format(printf, at, at + 1)))

/* Stands for bytes or for a JSON value that the host holds. It is valid until the handler returns. */
typedef const struct muchado_held *muchado_value;

#define MUCHADO_NULL ((muchado_value)0)

/* The harness defines these handlers. It may leave out all but the first. */

/* The node starts, or restarts after a crash, with fresh memory. Nodes are numbered from 0. */
void MUCHADO_EXPORT(muchado_on_start)(int node, int nodes);
void MUCHADO_EXPORT(muchado_on_message)(int from, muchado_value message);
void MUCHADO_EXPORT(muchado_on_timer)(muchado_value name);
/* Requests are numbered from 1. */
void MUCHADO_EXPORT(muchado_on_request)(int id, muchado_value request);
/* Describes the node. The host undoes whatever this changes in memory. */
void MUCHADO_EXPORT(muchado_on_observe)(void);
/* Identifies the state in place of the memory. Nodes with equal fingerprints must behave alike from then on. */
muchado_value MUCHADO_EXPORT(muchado_on_fingerprint)(void);

/* Making values. */

/* Copies the bytes. They can be sent and stored, but not shown: answers and observations need other values. */
MUCHADO_IMPORT(bytes) muchado_value muchado_bytes(const void *bytes, size_t size);
MUCHADO_IMPORT(number) muchado_value muchado_number(double number);
MUCHADO_IMPORT(boolean) muchado_value muchado_boolean(int is_true);
MUCHADO_FORMAT(1) muchado_value muchado_text(const char *format, ...);
/* Parses the formatted text. */
MUCHADO_FORMAT(1) muchado_value muchado_json(const char *format, ...);
MUCHADO_IMPORT(list) muchado_value muchado_list(void);
MUCHADO_IMPORT(push) void muchado_push(muchado_value list, muchado_value item);

/* Reading values. */

/* Copies at most `room` bytes and returns the full size. A text is UTF-8, null is empty, and other values are JSON. */
MUCHADO_IMPORT(read) size_t muchado_read(muchado_value value, void *into, size_t room);
/* Null and false are 0, and true is 1. */
MUCHADO_IMPORT(as_number) double muchado_as_number(muchado_value value);
/* Null if the list is shorter. */
MUCHADO_IMPORT(item) muchado_value muchado_item(muchado_value list, int index);
int muchado_is(muchado_value value, const char *text);

/* Effects. A crash can come between any two. */

/* Traces show the formatted text. The format may be NULL unless the message is bytes. */
MUCHADO_FORMAT(3) void muchado_send(int to, muchado_value message, const char *format, ...);
/* Writes one key, atomically and durably. Null deletes it. */
void muchado_store(const char *key, muchado_value value);
MUCHADO_IMPORT(answer) void muchado_answer(int id, muchado_value result);

/* In muchado_on_start only. Both return null for an unknown name. */

muchado_value muchado_load(const char *key);
muchado_value muchado_setting(const char *name);

/* In muchado_on_observe only. */

void muchado_term(double term);
void muchado_leads(int leads);
/* The next entry of the log. The value of a no-op is null. */
MUCHADO_IMPORT(entry) void muchado_entry(double term, muchado_value value);
/* How many entries a snapshot has replaced. */
void muchado_compacted(double count);
/* How many entries are committed, the compacted ones included. */
void muchado_committed(double count);
/* The number of applied entries, or the list of the applied values without no-ops. */
void muchado_applied(muchado_value applied);
/* A further field, for traces and properties. */
void muchado_field(const char *name, muchado_value value);

/* Anywhere. */

/* Moves the clock of this node, which otherwise stands still. */
MUCHADO_IMPORT(advance_clock) void muchado_advance_clock(double milliseconds);
/* Reports a violation, as a failed `assert` does. */
MUCHADO_FORMAT(1) __attribute__((noreturn)) void muchado_fail(const char *format, ...);

#ifdef __cplusplus
}
#endif

#endif
