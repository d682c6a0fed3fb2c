// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file provides the containers that plain_messages.py generates code for, under protobuf's names.
#pragma once

#include "cluster/common/base/protobuf_fields.h"

#include <bit>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace google::protobuf {

template <typename T>
using RepeatedField = std::vector<T>;
template <typename T>
using RepeatedPtrField = std::vector<T>;

template <typename T>
bool addNumbers(const raftarium::base::FieldReader& fields, std::vector<T>& out) {
    std::vector<std::uint64_t> numbers;
    if (!fields.appendIntegers(numbers)) return false;
    for (const std::uint64_t number : numbers) out.push_back(static_cast<T>(number));
    return true;
}

// Holds an optional submessage. A missing submessage reads as an empty one.
template <typename T>
struct Held {
    T value;
    bool there = false;
};

// Holds the active field of a oneof, identified by its field number.
class HeldAny {
public:
    template <typename T>
    const T& get(bool there) const {
        static const T kEmpty;
        return there ? *static_cast<const T*>(m_value.get()) : kEmpty;
    }
    template <typename T>
    T& make(int& chosen, int number) {
        if (chosen != number || !m_value) m_value = std::make_shared<T>();
        chosen = number;
        return *static_cast<T*>(m_value.get());
    }

private:
    std::shared_ptr<void> m_value;
};

}  // namespace google::protobuf
