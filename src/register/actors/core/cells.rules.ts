/** An e-mail or a telephone: what a list knows of somebody is not published by it. */
export function holdsContact(text: string): boolean {
  return /[^\s@]@[^\s@]+\.[a-z]{2,}/i.test(text) || /(?:\+33|\b0)[1-9](?:[ .-]?\d{2}){4}\b/.test(text);
}
