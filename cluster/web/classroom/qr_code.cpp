// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/web/classroom/qr_code.h"

#include <climits>

#include <algorithm>
#include <array>
#include <bit>
#include <bitset>
#include <cstdlib>

namespace raftarium::classroom {
namespace {

using QrRows = std::vector<std::string>;
using Codewords = std::vector<unsigned>;

constexpr char kFreeModule = ' ';
// For each version at level L, these are the number of blocks and the error correction codewords in each block.
constexpr std::array<std::size_t, 40> kQrBlocks{1,  1,  1,  1,  1,  2,  2,  2,  2,  4,  4,  4,  4,  4,
                                                6,  6,  6,  6,  7,  8,  8,  9,  9,  10, 12, 12, 12, 13,
                                                14, 15, 16, 17, 18, 19, 19, 20, 21, 22, 24, 25};
constexpr std::array<std::size_t, 40> kQrParity{7,  10, 15, 20, 26, 18, 20, 24, 30, 18, 20, 24, 26, 30,
                                                22, 24, 28, 30, 28, 28, 28, 28, 30, 30, 26, 28, 30, 30,
                                                30, 30, 30, 30, 30, 30, 30, 30, 30, 30, 30, 30};

// Divides two polynomials over GF(2), whose coefficients are the bits.
unsigned polynomialRemainder(unsigned value, unsigned divisor) {
    while (std::bit_width(value) >= std::bit_width(divisor))
        value ^= divisor << (std::bit_width(value) - std::bit_width(divisor));
    return value;
}

unsigned fieldProduct(unsigned left, unsigned right) {
    unsigned product = 0;
    for (unsigned bit = 1; bit <= right; bit *= 2) product ^= left * (right & bit);
    return polynomialRemainder(product, 0x11D);
}

Codewords reedSolomonParity(Codewords data, std::size_t count) {
    Codewords generator{1};
    for (unsigned root = 1; generator.size() <= count; root = fieldProduct(root, 2)) {
        generator.push_back(0);
        for (std::size_t i = generator.size() - 1; i > 0; --i) generator[i] ^= fieldProduct(generator[i - 1], root);
    }
    data.resize(data.size() + count);
    for (std::size_t i = 0; i + count < data.size(); ++i)
        for (std::size_t j = 1; j <= count; ++j) data[i + j] ^= fieldProduct(generator[j], data[i]);
    return {data.end() - static_cast<std::ptrdiff_t>(count), data.end()};
}

// Draws concentric squares, with one character of `rings` for each distance from the center.
void drawQrSquares(QrRows& rows, int row, int column, std::string_view rings) {
    const int radius = static_cast<int>(rings.size()) - 1, last = static_cast<int>(rows.size()) - 1;
    for (int y = std::max(row - radius, 0); y <= std::min(row + radius, last); ++y)
        for (int x = std::max(column - radius, 0); x <= std::min(column + radius, last); ++x)
            rows[y][x] = rings[std::max(std::abs(y - row), std::abs(x - column))];
}

// Returns a code with everything but its data.
QrRows functionPatterns(int version, unsigned mask) {
    const int side = 17 + 4 * version;
    QrRows rows(side, std::string(side, kFreeModule));
    drawQrSquares(rows, 3, 3, "11010");
    drawQrSquares(rows, 3, side - 4, "11010");
    drawQrSquares(rows, side - 4, 3, "11010");
    // Alignment patterns are an even distance apart. The standard rounds it up, except in version 32.
    const int gaps = version / 7 + 1, spacing = version == 32 ? 26 : (side - 14) / (2 * gaps) * 2 + 2;
    std::vector<int> centers{6};
    for (int i = 0; version > 1 && i < gaps; ++i) centers.push_back(side - 7 - i * spacing);
    for (const int y : centers)
        for (const int x : centers)
            if (rows[y][x] == kFreeModule) drawQrSquares(rows, y, x, "101");
    for (int i = 8; i < side - 8; ++i) rows[6][i] = rows[i][6] = "10"[i % 2];

    const auto withBchCode = [](unsigned value, unsigned generator) {
        value <<= std::bit_width(generator) - 1;
        return value | polynomialRemainder(value, generator);
    };
    const unsigned format = withBchCode(0b01000 | mask, 0x537) ^ 0x5412;
    for (int i = 0; i < 8; ++i) {
        const int pastTiming = i < 6 ? i : i + 1;
        rows[pastTiming][8] = rows[8][side - 1 - i] = "01"[(format >> i) & 1];
        rows[8][pastTiming] = rows[side - 1 - i][8] = "01"[(format >> (14 - i)) & 1];
    }
    rows[side - 8][8] = '1';
    for (int i = 0; version >= 7 && i < 18; ++i)
        rows[i / 3][side - 11 + i % 3] = rows[side - 11 + i % 3][i / 3] = "01"[(withBchCode(version, 0x1F25) >> i) & 1];
    return rows;
}

// Returns the bits for all free modules in the order of their placement, or nothing if the bytes do not fit.
std::string qrDataBits(std::string_view bytes, int version) {
    std::size_t modules = 0;
    for (const std::string& row : functionPatterns(version, 0)) modules += std::ranges::count(row, kFreeModule);
    const std::size_t blocks = kQrBlocks[version - 1], capacity = modules / 8 - blocks * kQrParity[version - 1];
    const std::string length = std::bitset<16>(bytes.size()).to_string().substr(version < 10 ? 8 : 0);
    if (1 + length.size() / 8 + bytes.size() > capacity) return {};
    std::string bits = "0100" + length;
    for (const char byte : bytes) bits += std::bitset<8>(static_cast<unsigned char>(byte)).to_string();
    bits += "0000";
    while (bits.size() < 8 * capacity) bits += "1110110000010001";

    std::vector<Codewords> data(blocks), parity(blocks);
    for (std::size_t block = 0, next = 0; block < blocks; ++block) {
        for (; data[block].size() < (capacity + block) / blocks; next += 8)
            data[block].push_back(std::stoi(bits.substr(next, 8), nullptr, 2));
        parity[block] = reedSolomonParity(data[block], kQrParity[version - 1]);
    }
    std::string interleaved;
    for (const std::vector<Codewords>& part : {data, parity})
        for (std::size_t i = 0; i < part.back().size(); ++i)
            for (const Codewords& block : part)
                if (i < block.size()) interleaved += std::bitset<8>(block[i]).to_string();
    interleaved.resize(modules, '0');
    return interleaved;
}

// The data runs up and down in pairs of columns, from the right, and skips the timing pattern in column 6.
QrRows maskedCode(const std::string& bits, int version, unsigned mask) {
    QrRows rows = functionPatterns(version, mask);
    const int side = static_cast<int>(rows.size());
    std::size_t next = 0;
    bool upward = true;
    for (int right = side - 1; right > 0; right -= right == 8 ? 3 : 2, upward = !upward) {
        for (int i = 0; i < 2 * side; ++i) {
            const int y = upward ? side - 1 - i / 2 : i / 2, x = right - i % 2;
            const std::array masks{(y + x) % 2,
                                   y % 2,
                                   x % 3,
                                   (y + x) % 3,
                                   (y / 2 + x / 3) % 2,
                                   y * x % 6,
                                   (y * x + y * x % 3) % 2,
                                   (y + x + y * x % 3) % 2};
            if (rows[y][x] == kFreeModule) rows[y][x] = (bits[next++] == '1') == (masks[mask] != 0) ? '1' : '0';
        }
    }
    return rows;
}

// Scores long runs, and sequences that look like a finder pattern.
int linePenalty(std::string_view line) {
    int penalty = 0, run = 0;
    for (std::size_t i = 0; i < line.size(); ++i) {
        run = i > 0 && line[i] == line[i - 1] ? run + 1 : 1;
        if (run >= 5) penalty += run == 5 ? 3 : 1;
        if (line.substr(i, 11) == "10111010000" || line.substr(i, 11) == "00001011101") penalty += 40;
    }
    return penalty;
}

// Scores what makes a code hard to scan: its lines, squares of one color, and an imbalance of dark and light.
int maskPenalty(const QrRows& rows) {
    int penalty = 0, balance = 0;
    for (std::size_t x = 0; x < rows.size(); ++x) {
        std::string column;
        for (std::size_t y = 0; y < rows.size(); ++y) {
            const char color = rows[y][x];
            column += color;
            balance += color == '1' ? 1 : -1;
            if (x > 0 && y > 0 && color == rows[y][x - 1] && color == rows[y - 1][x] && color == rows[y - 1][x - 1])
                penalty += 3;
        }
        penalty += linePenalty(rows[x]) + linePenalty(column);
    }
    return penalty + 10 * (10 * std::abs(balance) / static_cast<int>(rows.size() * rows.size()));
}

}  // namespace

std::vector<std::string> encodeQrCode(std::string_view bytes) {
    QrRows best;
    int minPenalty = INT_MAX;
    for (int version = 1; version <= std::ssize(kQrBlocks) && best.empty(); ++version) {
        const std::string bits = qrDataBits(bytes, version);
        for (unsigned mask = 0; mask < 8 && !bits.empty(); ++mask) {
            QrRows rows = maskedCode(bits, version, mask);
            if (const int penalty = maskPenalty(rows); penalty < minPenalty) {
                minPenalty = penalty;
                best = std::move(rows);
            }
        }
    }
    return best;
}

}  // namespace raftarium::classroom
