// A bucket's secret key is stored encrypted, or whoever got one backup could read and delete all the others.
import { createCipheriv, createDecipheriv, createHmac } from 'node:crypto';

const cipherName = 'aes-256-gcm';

function derivedKey(secretsKey: string): Buffer {
  return createHmac('sha256', secretsKey).update('totem/backup-bucket').digest();
}

/** `nonce` is 12 random bytes. */
export function encryptSecret(secret: string, secretsKey: string, nonce: Buffer): string {
  const cipher = createCipheriv(cipherName, derivedKey(secretsKey), nonce);
  const encrypted = Buffer.concat([cipher.update(secret), cipher.final()]);
  return Buffer.concat([nonce, cipher.getAuthTag(), encrypted]).toString('base64url');
}

/** Null when the key file is missing, or is another one. */
export function decryptSecret(stored: string, secretsKey: string | null): string | null {
  if (secretsKey === null) return null;
  const bytes = Buffer.from(stored, 'base64url');
  try {
    const decipher = createDecipheriv(cipherName, derivedKey(secretsKey), bytes.subarray(0, 12));
    decipher.setAuthTag(bytes.subarray(12, 28));
    return Buffer.concat([decipher.update(bytes.subarray(28)), decipher.final()]).toString();
  } catch {
    return null;
  }
}
