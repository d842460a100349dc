import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { onlineData } from './online/data.ts';
import { stockData } from './stock/data.ts';

export const sireneData: readonly DataDeclaration[] = [stockData, onlineData];
