/* SPDX-License-Identifier: Apache-2.0 */
/* Writes the text format of Prometheus. */
#include "live/admin/exposition.h"

void exposition_family(struct exposition *e, const char *name, const char *type, const char *help)
{
    e->family = name;
    (void)fprintf(e->out, "# HELP %s %s\n# TYPE %s %s\n", name, help, name, type);
}

/* One byte that is not UTF-8 would make Prometheus drop the whole scrape. */
static void write_label_value(FILE *out, const char *value)
{
    for (; *value; value++) {
        if (*value == '"' || *value == '\\')
            (void)fputc('\\', out);
        (void)fputc(*value >= ' ' && *value <= '~' ? *value : '?', out);
    }
}

void exposition_sample(struct exposition *e, const char *const *labels, double value)
{
    (void)fputs(e->family, e->out);
    for (size_t i = 0; labels && labels[i]; i += 2) {
        (void)fprintf(e->out, "%c%s=\"", i == 0 ? '{' : ',', labels[i]);
        write_label_value(e->out, labels[i + 1]);
        (void)fputs(labels[i + 2] ? "\"" : "\"}", e->out);
    }
    (void)fprintf(e->out, " %.16g\n", value);
}

void exposition_gauge(struct exposition *e, const char *name, const char *help, double value)
{
    exposition_family(e, name, "gauge", help);
    exposition_sample(e, NULL, value);
}

void exposition_counter(struct exposition *e, const char *name, const char *help, uint64_t value)
{
    exposition_family(e, name, "counter", help);
    exposition_sample(e, NULL, (double)value);
}

void exposition_histogram(struct exposition *e, const char *name, const char *help,
                          const struct admin_counters *c, enum admin_histogram_kind kind)
{
    const struct admin_histogram *h = &c->histograms[kind];
    const unsigned long long count = h->count;
    exposition_family(e, name, "histogram", help);
    for (uint32_t i = 0; i < ADMIN_BUCKETS; i++)
        (void)fprintf(e->out, "%s_bucket{le=\"%g\"} %llu\n", name,
                      admin_bucket_bounds_ms[kind][i] / 1000.0, (unsigned long long)h->at_most[i]);
    (void)fprintf(e->out, "%s_bucket{le=\"+Inf\"} %llu\n%s_sum %.9f\n%s_count %llu\n", name, count,
                  name, exposition_seconds(h->sum), name, count);
}
