/** The application: products and their orders. Replace this file with your own. */
import { CommandRejected } from '@raft/core';
import { z } from 'zod';
import type { Application, Command, Query } from './sqlite-machine.js';

// These infer the type of the input from its schema.
const command = <Input>(definition: Command<Input>): Command => definition;
const query = <Input>(definition: Query<Input>): Query => definition;

const sku = z.string().regex(/^[\w-]{1,64}$/);
// Many functions of SQLite stop at a NUL, and half a surrogate pair cannot be stored.
const description = z
  .string()
  .max(2_000)
  .refine((text) => !text.includes('\0') && !/\p{Cs}/u.test(text), 'must be valid text');
const quantity = z.int().min(1).max(1_000_000);

export const shop: Application = {
  migrations: [
    `CREATE TABLE products (sku TEXT PRIMARY KEY, description TEXT NOT NULL, stock INTEGER NOT NULL CHECK (stock <= 1e12));
     CREATE TABLE orders (id INTEGER PRIMARY KEY, sku TEXT NOT NULL, quantity INTEGER NOT NULL, placed_at TEXT NOT NULL);
     CREATE INDEX orders_by_sku ON orders (sku)`,
    'ALTER TABLE orders ADD COLUMN cancelled_at TEXT',
  ],

  commands: {
    restock: command({
      since: 1,
      input: z.strictObject({ sku, description, quantity }),
      run(sql, { sku, description, quantity }) {
        const [product] = sql<{ stock: number }>('SELECT stock FROM products WHERE sku = ?', sku);
        const stock = (product?.stock ?? 0) + quantity;
        if (product) sql('UPDATE products SET description = ?, stock = ? WHERE sku = ?', description, stock, sku);
        else sql('INSERT INTO products (sku, description, stock) VALUES (?, ?, ?)', sku, description, stock);
        return { stock };
      },
    }),

    order: command({
      since: 1,
      input: z.strictObject({ sku, quantity }),
      run(sql, { sku, quantity }, { wallTime }) {
        const stock = sql<{ stock: number }>('SELECT stock FROM products WHERE sku = ?', sku)[0]?.stock ?? 0;
        if (stock < quantity) throw new CommandRejected(`only ${stock} of ${sku} in stock`);
        sql('UPDATE products SET stock = stock - ? WHERE sku = ?', quantity, sku);
        const insert = 'INSERT INTO orders (sku, quantity, placed_at) VALUES (?, ?, ?) RETURNING id, placed_at';
        return sql(insert, sku, quantity, new Date(wallTime).toISOString())[0];
      },
    }),

    cancel: command({
      since: 2,
      input: z.strictObject({ id: z.int().min(1) }),
      run(sql, { id }, { wallTime }) {
        const update =
          'UPDATE orders SET cancelled_at = ? WHERE id = ? AND cancelled_at IS NULL RETURNING sku, quantity';
        const [order] = sql<{ sku: string; quantity: number }>(update, new Date(wallTime).toISOString(), id);
        if (order === undefined) throw new CommandRejected(`there is no open order ${id}`);
        sql('UPDATE products SET stock = stock + ? WHERE sku = ?', order.quantity, order.sku);
        return order;
      },
    }),
  },

  // A query blocks the event loop, so each uses an index and has a limit.
  queries: {
    product: query({
      input: z.strictObject({ sku }),
      run: (sql, { sku }) => sql('SELECT * FROM products WHERE sku = ?', sku)[0] ?? null,
    }),

    orders: query({
      input: z.strictObject({ sku, after: z.coerce.number().int().min(0).default(0) }),
      run: (sql, { sku, after }) =>
        sql('SELECT * FROM orders WHERE sku = ? AND id > ? ORDER BY id LIMIT 100', sku, after),
    }),
  },
};
