import { z } from 'zod';

const address = z.email().max(254);

export function isEmail(text: string): boolean {
  return address.safeParse(text).success;
}
