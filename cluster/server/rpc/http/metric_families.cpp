// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/http/metric_families.h"

#include <limits>
#include <prometheus/text_serializer.h>

namespace raftarium::rpc {

prometheus::ClientMetric& MetricFamilies::add(const std::string& name, const char* help, prometheus::MetricType type,
                                              const Labels& labels) {
    prometheus::MetricFamily& family = m_families[name];
    if (family.metric.empty()) {
        family.name = name;
        family.help = help;
        family.type = type;
    }
    prometheus::ClientMetric& metric = family.metric.emplace_back();
    for (const auto& [label, value] : labels) metric.label.push_back({label, value});
    return metric;
}

void MetricFamilies::counter(const std::string& name, const char* help, double value, const Labels& labels) {
    add(name, help, prometheus::MetricType::Counter, labels).counter.value = value;
}

void MetricFamilies::gauge(const std::string& name, const char* help, double value, const Labels& labels) {
    add(name, help, prometheus::MetricType::Gauge, labels).gauge.value = value;
}

void MetricFamilies::histogram(const std::string& name, const char* help, const node::Histogram& histogram,
                               const Labels& labels, double scale) {
    const node::Histogram::Values values = histogram.values();
    std::vector<double> bounds = histogram.bounds();
    for (double& bound : bounds) bound *= scale;
    this->histogram(name, help, bounds, values.counts, values.sum * scale, labels);
}

void MetricFamilies::histogram(const std::string& name, const char* help, const std::vector<double>& bounds,
                               const std::vector<std::uint64_t>& counts, double sum, const Labels& labels) {
    auto& out = add(name, help, prometheus::MetricType::Histogram, labels).histogram;
    std::uint64_t total = 0;
    for (std::size_t i = 0; i < counts.size(); ++i) {
        total += counts[i];
        out.bucket.push_back({total, i < bounds.size() ? bounds[i] : std::numeric_limits<double>::infinity()});
    }
    out.sample_count = total;
    out.sample_sum = sum;
}

std::string MetricFamilies::text() const {
    std::vector<prometheus::MetricFamily> families;
    families.reserve(m_families.size());
    for (const auto& [name, family] : m_families) families.push_back(family);
    return prometheus::TextSerializer().Serialize(families);
}

}  // namespace raftarium::rpc
