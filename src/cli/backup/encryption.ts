// Backups in the age format (https://age-encryption.org/v1), which the `age` program also opens.
import {
  Decrypter,
  Encrypter,
  generateX25519Identity,
  type Identity,
  identityToRecipient,
} from 'age-encryption';
import { streamOf } from '#kit/http/stream-of.ts';
import { BadBackup, type Chunks } from './archive.ts';

export const ageHeader = 'age-encryption.org/';

/** Encrypts one file. It remembers that file's own random key, and so can read it back without the private key. */
export class FileCipher {
  readonly #encrypter = new Encrypter();
  #fileKey: Uint8Array | null = null;

  constructor(publicKey: string) {
    this.#encrypter.addRecipient(publicKey);
    this.#encrypter.addRecipient({
      wrapFileKey: (fileKey) => {
        this.#fileKey = fileKey;
        return [];
      },
    });
  }

  async *encrypt(chunks: Chunks): Chunks {
    yield* await this.#encrypter.encrypt(streamOf(chunks));
  }

  decrypt(chunks: Chunks): Chunks {
    return decrypt(chunks, [{ unwrapFileKey: () => this.#fileKey }]);
  }
}

export async function* decrypt(chunks: Chunks, identities: readonly (string | Identity)[]): Chunks {
  const decrypter = new Decrypter();
  try {
    for (const identity of identities) decrypter.addIdentity(identity);
  } catch {
    // The library's message may quote the key.
    throw new BadBackup('WRONG_KEY');
  }
  // Asked last, so only if no key matched.
  decrypter.addIdentity({ unwrapFileKey: () => Promise.reject(new BadBackup('WRONG_KEY')) });
  try {
    yield* await decrypter.decrypt(streamOf(chunks));
  } catch (error) {
    throw error instanceof BadBackup ? error : new BadBackup('DAMAGED', (error as Error).message);
  }
}

export async function isPublicKey(text: string): Promise<boolean> {
  try {
    const encrypter = new Encrypter();
    encrypter.addRecipient(text);
    await encrypter.encrypt('');
    return true;
  } catch {
    return false;
  }
}

export async function newKeyFile(): Promise<string> {
  const identity = await generateX25519Identity();
  return `# public key: ${await identityToRecipient(identity)}\n${identity}\n`;
}
