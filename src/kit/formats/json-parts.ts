// Cuts a long JSON document into its values without parsing them, so that each can be parsed alone. Faults throw a `SyntaxError`.

const [quote, backslash, comma, openBracket, closeBracket, openBrace, closeBrace] = Buffer.from('"\\,[]{}');
const spaces = [...Buffer.from(' \t\r\n')];
const membersMax = 10_000;

/** The values of an object, by name. Whether each is valid is known only when it is parsed. */
export function jsonMembers(object: Buffer): Map<string, Buffer> {
  const members = new Map<string, Buffer>();
  for (const member of partsOf(object, '{}')) {
    if (members.size >= membersMax) throw new SyntaxError(`a JSON object has over ${membersMax} members`);
    const afterName = endOfString(member, 0) + 1;
    const rest = trimmed(member.subarray(afterName));
    if (member[0] !== quote || rest.toString('latin1', 0, 1) !== ':')
      throw new SyntaxError('a JSON member has a name and a colon');
    members.set(JSON.parse(member.toString('utf8', 0, afterName)), trimmed(rest.subarray(1)));
  }
  return members;
}

/** The values of an array, found as they are asked for. */
export function jsonItems(array: Buffer): Generator<Buffer> {
  return partsOf(array, '[]');
}

/** What stands between the commas of an object or an array. The parts are views of `bytes`. */
function* partsOf(bytes: Buffer, brackets: '{}' | '[]'): Generator<Buffer> {
  const whole = trimmed(bytes);
  if (whole[0] !== brackets.charCodeAt(0) || whole.at(-1) !== brackets.charCodeAt(1))
    throw new SyntaxError(`this JSON value is not within ${brackets}`);
  const inside = trimmed(whole.subarray(1, -1));
  if (inside.length === 0) return;
  for (let from = 0; from <= inside.length;) {
    const end = endOfPart(inside, from);
    yield trimmed(inside.subarray(from, end));
    from = end + 1;
  }
}

/** The next comma that is outside strings and nested values, or else the end. */
function endOfPart(bytes: Buffer, from: number): number {
  let depth = 0;
  for (let at = from; at < bytes.length && depth >= 0; at += 1) {
    const byte = bytes[at];
    if (byte === quote) at = endOfString(bytes, at);
    else if (byte === comma && depth === 0) return at;
    else if (byte === openBracket || byte === openBrace) depth += 1;
    else if (byte === closeBracket || byte === closeBrace) depth -= 1;
  }
  if (depth !== 0) throw new SyntaxError('the brackets of this JSON value do not match');
  return bytes.length;
}

/** The closing quote of the string that opens at `from`. */
function endOfString(bytes: Buffer, from: number): number {
  for (let at = from + 1; at < bytes.length; at += 1) {
    if (bytes[at] === quote) return at;
    if (bytes[at] === backslash) at += 1;
  }
  throw new SyntaxError('a JSON string is not closed');
}

function trimmed(bytes: Buffer): Buffer {
  const isText = (byte: number): boolean => !spaces.includes(byte);
  return bytes.subarray(Math.max(0, bytes.findIndex(isText)), bytes.findLastIndex(isText) + 1);
}
