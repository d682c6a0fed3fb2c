// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Errors are values: a function that can fail for a reason outside the program returns Result<T>.
#pragma once

#include "cluster/common/base/check.h"
#include "cluster/common/base/text.h"

#include <cstdint>
#include <expected>
#include <memory>
#include <optional>
#include <string>
#include <type_traits>
#include <utility>
#include <variant>

namespace raftarium::base {

// The kind of an error. `Error::api` may have a more exact code from the layer that made it.
enum class Errc : std::uint8_t {
    invalidArgument,  // the caller's input is wrong; the text names the flag or field
    notFound,
    exists,
    outOfRange,
    unavailable,  // try again later
    timeout,
    ioError,     // the operating system failed; the text has path and reason
    corruption,  // wrong bytes on the disk or the wire; the text has file and offset
    noSpace,
    aborted,
    unimplemented,
    internal,
    needsConfirmation,  // nothing was done; ask the user, and then repeat the request with their consent
};

struct Error {
    Errc code = Errc::internal;
    std::string text;  // what, where and what to do
    int api = 0;       // 0 = none; else mvcc::ApiError
    // The same as data, for errors that the app shows and says in its language; else null.
    std::shared_ptr<const Text> said = nullptr;
};

// An error that the app can say in its language.
inline Error sayError(Errc code, Text text) {
    std::string english = text.english();
    return {code, std::move(english), 0, std::make_shared<const Text>(std::move(text))};
}

// A Result wraps std::expected. It converts from an Error, and aborts if the wrong alternative is accessed.
template <typename T>
class [[nodiscard]] Result {
    using Value = std::conditional_t<std::is_void_v<T>, std::monostate, T>;

public:
    Result()
        requires std::is_void_v<T>
    = default;
    Result(Value value) : m_state(std::in_place, std::move(value)) {}
    Result(Error error) : m_state(std::unexpect, std::move(error)) {}

    bool ok() const { return m_state.has_value(); }
    explicit operator bool() const { return ok(); }

    Value& value() & { return checked(); }
    const Value& value() const& { return const_cast<Result*>(this)->checked(); }
    Value&& value() && { return std::move(checked()); }
    Value& operator*() & { return checked(); }
    const Value& operator*() const& { return value(); }
    Value&& operator*() && { return std::move(checked()); }
    Value* operator->() { return &checked(); }
    const Value* operator->() const { return &value(); }

    const Error& error() const {
        RAFTARIUM_CHECK(!ok());
        return m_state.error();
    }

private:
    Value& checked() {
        if (!ok()) checkFailed(__FILE__, __LINE__, "Result::value()", m_state.error().text);
        return *m_state;
    }

    std::expected<Value, Error> m_state;
};

using Status = Result<void>;

}  // namespace raftarium::base
