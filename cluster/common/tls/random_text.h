// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions return unpredictable bytes and strings, for tokens and codes.
#pragma once

#include <string>
#include <string_view>

namespace raftarium::tls {

std::string randomBytes(std::size_t count);
// The size of the alphabet must divide 256.
std::string randomText(std::string_view alphabet, std::size_t length);
// Returns 128 bits as hex digits.
std::string randomToken();

}  // namespace raftarium::tls
