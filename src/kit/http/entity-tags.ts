/** Whether an If-Match or If-None-Match header names this tag. A weak tag counts only in the weak comparison (RFC 9110, 8.8.3.2). */
export function namesTag(header: string, tag: string, comparison: 'strong' | 'weak'): boolean {
  return header
    .split(',')
    .map((one) => one.trim())
    .some((one) => one === '*' || one === tag || (comparison === 'weak' && one === `W/${tag}`));
}

/** Whether the client already has the version with this tag, and is to be answered 304 (RFC 9110, 13.1.2). */
export function hasVersion({ headers }: Request, tag: string): boolean {
  return namesTag(headers.get('if-none-match') ?? '', tag.replace(/^W\//, ''), 'weak');
}
