// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This header wraps Abseil's. In Debian 12, that one includes <ciso646>, which warns that C++20 removed it.
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wcpp"
#include_next <absl/base/options.h>
#pragma GCC diagnostic pop
