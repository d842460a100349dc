import { z } from 'zod';

/** A text in both languages. */
export const saidShape = z.object({ fr: z.string(), en: z.string() });
