import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { credentialsData } from './credentials/data.ts';

export const proofData: readonly DataDeclaration[] = [credentialsData];
