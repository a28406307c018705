import { expect, it } from 'vitest';
import { FieldReader } from './recordFields.ts';
import { isWrittenAmount } from './writtenAmounts.ts';

it.each([
  '$200',
  '-$1,200.50',
  'US$ 5k',
  '200 €',
  '1.200,50 €',
  '￥3万',
  'Rs. 1,20,000',
  '$12/kg',
  '$200 USD',
  'USD 580.00',
  'USD580',
  '580.00 KES',
  "CHF 1'200.50",
  '0.05 BTC',
  '200元',
  '3.5万元',
  '200 kg',
  '200kg',
  '12.5%',
  '-18 °C',
  '40 kWh',
  '3 sacks',
  '50公斤',
  '1,200',
  '12,50',
])('takes %s for an amount', (text) => {
  expect(isWrittenAmount(text)).toBe(true);
});

it.each([
  'INV 580',
  'INV-2025-001',
  'lot-200',
  'BOB12',
  'USD0042',
  '00417',
  '12A',
  '200号',
  '7f3a9c',
  '12 Main Street',
  '192.168.100.200',
  '555 123 456',
  '123.456.789-09',
  'DE89 3704 0044',
  '$2a$10$abcdef',
])('does not take %s for an amount', (text) => {
  expect(isWrittenAmount(text)).toBe(false);
});

it('leaves amounts out of the identifiers of a value', () => {
  const text = JSON.stringify({ price: '$200', invoice: 'INV-200', lines: [{ weight: '200 kg' }] });
  const { identifiers, texts } = new FieldReader().read({ form: 'json', text, size: text.length });
  expect(identifiers).toEqual([['invoice', 'INV-200']]);
  expect(texts).toContain('$200');
});
