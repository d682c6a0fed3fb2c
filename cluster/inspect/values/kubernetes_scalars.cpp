// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/values/kubernetes_scalars.h"

#include "cluster/inspect/values/json_fields.h"

#include <absl/strings/escaping.h>
#include <absl/time/time.h>

#include <array>

namespace raftarium::inspect::values {
namespace {

// Fields 1 to 3 of a message, which is all that these types have.
struct ScalarParts {
    std::array<std::int64_t, 4> numbers{};
    std::array<std::string_view, 4> bytes{};
};

std::optional<ScalarParts> readScalarParts(std::string_view message) {
    ScalarParts parts;
    base::FieldReader reader(message);
    while (reader.next()) {
        if (reader.number() >= parts.numbers.size()) return std::nullopt;
        if (reader.isVarint()) parts.numbers[reader.number()] = static_cast<std::int64_t>(reader.integer());
        parts.bytes[reader.number()] = reader.bytes();
    }
    return parts;
}

// Formats value / unit without trailing zeros. `unit` is a power of ten.
std::string decimalQuotient(std::uint64_t value, std::uint64_t unit) {
    std::string fraction = std::to_string(unit + value % unit).substr(1);
    fraction.erase(fraction.find_last_not_of('0') + 1);
    return std::to_string(value / unit) + (fraction.empty() ? "" : "." + fraction);
}

// Formats a duration as Go does: "1.5ms", "1h0m0s".
std::string goDuration(std::int64_t signedNanoseconds) {
    constexpr std::uint64_t kSecond = 1'000'000'000, kMinute = 60 * kSecond, kHour = 60 * kMinute;
    const auto bits = static_cast<std::uint64_t>(signedNanoseconds);
    const std::uint64_t nanoseconds = signedNanoseconds < 0 ? 0 - bits : bits;
    std::string text = signedNanoseconds < 0 ? "-" : "";
    if (nanoseconds == 0) return "0s";
    if (nanoseconds < 1000) return text + std::to_string(nanoseconds) + "ns";
    if (nanoseconds < 1'000'000) return text + decimalQuotient(nanoseconds, 1000) + "µs";
    if (nanoseconds < kSecond) return text + decimalQuotient(nanoseconds, 1'000'000) + "ms";
    if (nanoseconds >= kHour) text += std::to_string(nanoseconds / kHour) + "h";
    if (nanoseconds >= kMinute) text += std::to_string(nanoseconds % kHour / kMinute) + "m";
    return text + decimalQuotient(nanoseconds % kMinute, kSecond) + "s";
}

DecodedField timeField(const ScalarParts& parts, bool microseconds) {
    const absl::Time time = absl::FromUnixSeconds(parts.numbers[1]) + absl::Nanoseconds(parts.numbers[2]);
    const char* format = microseconds ? "%E4Y-%m-%dT%H:%M:%E6SZ" : "%E4Y-%m-%dT%H:%M:%SZ";
    return stringField(absl::FormatTime(format, time, absl::UTCTimeZone()));
}

DecodedField embeddedJsonField(std::string_view bytes, DecodeContext& context) {
    if (bytes.empty()) return literalField("null");
    auto json = parseJsonFields(bytes, context);
    return json ? std::move(*json) : base64Field(bytes);
}

}  // namespace

DecodedField base64Field(std::string_view bytes) {
    return stringField(absl::Base64Escape({bytes.data(), bytes.size()}));
}

std::optional<DecodedField> customJsonForm(std::string_view typeName, std::string_view message,
                                           DecodeContext& context) {
    if (!typeName.starts_with("k8s.io.apimachinery.")) return std::nullopt;
    const std::string_view type = typeName.substr(typeName.rfind('.') + 1);
    const auto parts = readScalarParts(message);
    if (!parts) return std::nullopt;
    if (type == "Time" || type == "MicroTime")
        return message.empty() ? literalField("null") : timeField(*parts, type == "MicroTime");
    if (type == "Duration") return stringField(goDuration(parts->numbers[1]));
    if (type == "Quantity") return stringField(parts->bytes[1].empty() ? "0" : parts->bytes[1]);
    if (type == "IntOrString")
        return parts->numbers[1] == 0 ? literalField(std::to_string(parts->numbers[2])) : stringField(parts->bytes[3]);
    if (type == "FieldsV1" || type == "RawExtension") return embeddedJsonField(parts->bytes[1], context);
    return std::nullopt;
}

}  // namespace raftarium::inspect::values
