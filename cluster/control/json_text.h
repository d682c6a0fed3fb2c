// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// JSON as people write it, for a parser that is strict: any encoding that text_blocks.h knows, and a comma behind the
// last item of a list or an object is left out.
#pragma once

#include "cluster/control/text_blocks.h"

#include <streambuf>
#include <string>
#include <string_view>

namespace raftarium::control {

class JsonText final : public std::streambuf {
public:
    explicit JsonText(std::istream& in) : m_blocks(in) {}

    // Skips blanks, and the commas that stand between rows where the brackets around them are missing. False at the
    // end.
    bool toNextValue();
    std::size_t line() const;       // of the character that was read last, from 1
    std::string_view last() const;  // that character, as far as it is here; empty at the end of the text
    bool tooLarge() const;          // reading stopped at base::kKeyFileBytesMax

protected:
    int_type underflow() override;

private:
    void take(char c);

    TextBlocks m_blocks;
    std::string m_text;
    std::size_t m_bytesRead = 0;
    // Lines are counted on from where they were last asked for: each row asks.
    mutable std::size_t m_lines = 0;
    mutable const char* m_counted = nullptr;
    bool m_inString = false, m_escaped = false;
    bool m_comma = false;      // one is kept back until it is known what follows
    char m_significant = '{';  // what stood last that is no blank
};

}  // namespace raftarium::control
