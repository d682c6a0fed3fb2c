// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This header wraps Beast's. In Debian 12, that one uses std::aligned_storage, and clang-tidy warns that C++23 deprecates it.
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wdeprecated-declarations"
#include_next <boost/beast/core/detail/type_traits.hpp>
#pragma GCC diagnostic pop
