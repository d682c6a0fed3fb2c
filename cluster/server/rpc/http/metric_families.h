// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Builds Prometheus' metric families from plain values, and writes them in its text format (version 0.0.4).
#pragma once

#include "cluster/server/node/figures.h"

#include <cstdint>
#include <map>
#include <prometheus/metric_family.h>
#include <string>
#include <utility>
#include <vector>

namespace raftarium::rpc {

class MetricFamilies {
public:
    using Labels = std::vector<std::pair<std::string, std::string>>;  // sorted by name

    // Another value of a family that exists already joins it, and its help text is ignored.
    void counter(const std::string& name, const char* help, double value, const Labels& labels = {});
    void gauge(const std::string& name, const char* help, double value, const Labels& labels = {});
    // `scale`: what bounds and sum are multiplied by, 1000 for families in milliseconds.
    void histogram(const std::string& name, const char* help, const node::Histogram& histogram,
                   const Labels& labels = {}, double scale = 1);
    // `counts` by bucket, one more than there are bounds.
    void histogram(const std::string& name, const char* help, const std::vector<double>& bounds,
                   const std::vector<std::uint64_t>& counts, double sum, const Labels& labels = {});

    std::string text() const;  // sorted by name

private:
    prometheus::ClientMetric& add(const std::string& name, const char* help, prometheus::MetricType type,
                                  const Labels& labels);
    std::map<std::string, prometheus::MetricFamily> m_families;
};

}  // namespace raftarium::rpc
