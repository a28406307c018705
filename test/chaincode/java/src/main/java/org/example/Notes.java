package org.example;

import org.hyperledger.fabric.contract.Context;
import org.hyperledger.fabric.contract.ContractInterface;
import org.hyperledger.fabric.contract.annotation.Contract;
import org.hyperledger.fabric.contract.annotation.Default;
import org.hyperledger.fabric.contract.annotation.Transaction;

@Contract(name = "notes")
@Default
public final class Notes implements ContractInterface {
    @Transaction
    public void put(Context context, String key, String value) {
        // Use the default charset on purpose, because many chaincodes do.
        context.getStub().putState(key, value.getBytes());
    }

    @Transaction
    public String get(Context context, String key) {
        return context.getStub().getStringState(key);
    }

    @Transaction
    public void crash(Context context) {
        System.err.println("the notes are on fire");
        Runtime.getRuntime().halt(3);
    }
}
