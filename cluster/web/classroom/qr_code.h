// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function encodes a class's address as a QR code (ISO/IEC 18004). No C++ library for that is packaged by both
// Debian and conda-forge, short of OpenCV.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace raftarium::classroom {

// Returns the rows of the smallest code in byte mode at error correction level L, without the margin. A dark module is
// '1', and a light one '0'. The result is empty for more than 2,953 bytes, which no code can hold.
std::vector<std::string> encodeQrCode(std::string_view bytes);

}  // namespace raftarium::classroom
